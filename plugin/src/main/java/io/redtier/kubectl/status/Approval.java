package io.redtier.kubectl.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A step that the operator takes only after an approval. Immutable.
 *
 * @param id the value for the annotation
 * @param what the step, such as "make shop-1 the primary; ..."
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Approval(
        String id, String what, String kind, String reason, String discards, Boolean mayBeUndone, String since) {

    /** Returns the entries of {@code status.pendingApprovals}. */
    static List<Approval> listedIn(RedisClusterStatus status) {
        return Stream.ofNullable(status.getPendingApprovals())
                .flatMap(List::stream)
                .map(entry -> new Approval(
                        entry.getId(),
                        entry.getAllows(),
                        entry.getKind(),
                        entry.getReason(),
                        entry.getDiscards(),
                        entry.getMayBeUndone(),
                        entry.getSince()))
                .toList();
    }

    /** Returns the approvals that belong to a condition. */
    static List<Approval> of(RedisClusterStatus status, String reason, String message) {
        return listedIn(status).stream()
                .filter(approval -> Objects.equals(reason, approval.reason) || message.contains(approval.id))
                .toList();
    }

    /** Returns the step together with what it discards. */
    public String describe() {
        return discards == null || what.contains(discards) ? what : what + " (discards " + discards + ")";
    }
}
