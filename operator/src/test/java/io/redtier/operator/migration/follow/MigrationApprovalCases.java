package io.redtier.operator.migration.follow;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/** Situations of a migration that need an approval. */
public final class MigrationApprovalCases {

    private MigrationApprovalCases() {}

    public static ApprovalCase targetWithKeys() {
        RedisCluster cluster = Specs.sentinel();
        return ApprovalCase.ofCondition(
                cluster, () -> SourceChecks.targetProblem(cluster, List.of(ObservedNodes.primary(0)), false));
    }

    public static ApprovalCase weakerSettings() {
        RedisCluster cluster = Specs.sentinel();
        CopyAudit audit = new CopyAudit(
                cluster, new SourceRecord(Map.of()), List.of(ObservedNodes.primary(0)), List.of(), Clock.systemUTC());
        audit.observeSource(List.of(CopyAuditTest.settings("noeviction", "yes")));
        audit.observeCopy(List.of(CopyAuditTest.node(CopyAuditTest.settings("allkeys-lru", "no"), 10, 20)));
        return ApprovalCase.ofCondition(cluster, () -> audit.blockers().stream().findFirst());
    }
}
