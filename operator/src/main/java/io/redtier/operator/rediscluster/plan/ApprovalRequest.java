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
 * @param discards the data that the step may lose; empty if it loses none
 * @param mayBeUndone whether an unreachable Redis node can undo the step, and the writes after it, when it returns
 * @param outage the outage that the step ends, if it gives up the data of missing pods
 */
public record ApprovalRequest(
        ApprovalKind kind, String id, String what, String discards, boolean mayBeUndone, Outage outage) {

    /**
     * What waits for missing pods.
     *
     * @param subject the slots or the excess pods; empty for the whole RedisCluster. Unlike the ID, it outlasts restarts
     * @param loading whether a Redis node that may hold this data is loading it
     */
    public record Outage(String subject, boolean loading) {}

    private static final int LENGTH = 10;

    /** Creates a request for a step that no Redis node can undo. */
    public ApprovalRequest(ApprovalKind kind, String id, String what, String discards) {
        this(kind, id, what, discards, false, new Outage("", false));
    }

    /** Creates a request whose description ends with the loss. */
    public static ApprovalRequest losing(ApprovalKind kind, String id, String step, String discards) {
        return new ApprovalRequest(kind, id, step + "; " + discards + " will be lost", discards);
    }

    /** Returns the ID of a step that depends on the data of the {@code concerned} nodes. */
    public static String idOf(String act, NodeView subject, Collection<NodeView> concerned) {
        return idOf(act + " " + subject.uid() + " "
                + concerned.stream()
                        .map(node -> node.uid() + "=" + node.data().replicationId())
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }

    /** Returns the ID of a step that depends only on {@code subject}. */
    public static String idOf(String subject) {
        String digest =
                UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8)).toString();
        return digest.replace("-", "").substring(0, LENGTH);
    }

    /** Returns the same request, with the warning that the step is undone if {@code event} happens. */
    public ApprovalRequest undoneIf(String event) {
        return new ApprovalRequest(
                kind,
                id,
                what + "; this step can be undone, with the writes after it, if " + event,
                discards,
                true,
                outage);
    }

    /** Returns the same request for an outage of {@code subject}, whose data may be on the {@code missing} nodes. */
    public ApprovalRequest during(String subject, Collection<NodeView> missing) {
        boolean loading = missing.stream().anyMatch(node -> node.state() == NodeView.State.LOADING);
        return new ApprovalRequest(kind, id, what, discards, mayBeUndone, new Outage(subject, loading));
    }

    /** Whether it is what a person has allowed by {@code approved}. */
    public boolean isTaken(String approved) {
        return id.equals(approved);
    }

    /** Why it is done then. */
    public String reason() {
        return "the approved request is to " + what;
    }
}
