package io.redtier.operator.rediscluster.model;

import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.ApprovalSentence;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import java.util.List;

/** Adds an approval request to a report, both as a sentence and as data. Pure. */
public final class ApprovalOffers {

    private ApprovalOffers() {}

    /** Returns the sentence with the command, to be appended to a message. */
    public static String sentence(RedisCluster cluster, ApprovalRequest request) {
        return ". " + new ApprovalSentence(request.id(), request.what()).format(cluster);
    }

    /** Returns the condition with the offer. */
    public static StatusCondition condition(StatusCondition finding, RedisCluster cluster, ApprovalRequest request) {
        return finding.withMessage(finding.message() + sentence(cluster, request))
                .withApproval(entry(finding.reason(), request));
    }

    /** Returns an error that the approval overrides. */
    public static BlockingError error(Reason reason, String finding, RedisCluster cluster, ApprovalRequest request) {
        return new BlockingError(reason, finding + sentence(cluster, request), List.of(request));
    }

    /** Returns the entry for the status, without its time. */
    public static PendingApproval entry(String reason, ApprovalRequest request) {
        PendingApproval entry = new PendingApproval();
        entry.setId(request.id());
        entry.setKind(request.kind().name());
        entry.setReason(reason);
        entry.setAllows(request.what());
        entry.setDiscards(request.discards().isEmpty() ? null : request.discards());
        entry.setMayBeUndone(request.mayBeUndone() ? true : null);
        return entry;
    }
}
