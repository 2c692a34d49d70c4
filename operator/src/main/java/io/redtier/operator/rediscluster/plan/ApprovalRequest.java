package io.redtier.operator.rediscluster.plan;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * A step that may lose data, and therefore waits for a person's approval. Immutable.
 *
 * @param id stands for the step and for the very nodes and data that it concerns, so that an approval is valid for
 *     nothing else, and for nothing at all once it was used or anything has changed
 * @param what it is, as "make shop-1 the primary; ..."
 */
public record ApprovalRequest(String id, String what) {

    private static final int LENGTH = 10;

    /** @param concerned every node whose data decides */
    public static ApprovalRequest of(String act, NodeView subject, Collection<NodeView> concerned, String what) {
        return of(
                act + " " + subject.uid() + " "
                        + concerned.stream()
                                .map(node -> node.uid() + "=" + node.data().replicationId())
                                .sorted()
                                .collect(Collectors.joining(" ")),
                what);
    }

    /** @param subject everything that an approval depends on, however much else changes */
    public static ApprovalRequest of(String subject, String what) {
        String digest =
                UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)).toString();
        return new ApprovalRequest(digest.replace("-", "").substring(0, LENGTH), what);
    }

    /** Whether it is what a person has allowed by {@code approved}. */
    public boolean isTaken(String approved) {
        return id.equals(approved);
    }

    /** Why it is done then. */
    public String reason() {
        return "an administrator approved the request to " + what;
    }
}
