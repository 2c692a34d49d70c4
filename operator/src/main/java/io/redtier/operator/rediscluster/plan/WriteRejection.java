package io.redtier.operator.rediscluster.plan;

import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import java.util.Set;

/** Decides which issues of a Redis node make writes fail although the node answers. Pure. */
public final class WriteRejection {

    private static final Set<Reason> REASONS =
            Set.of(Degraded.DISK_WRITES_FAILING, Degraded.MEMORY_FULL, Degraded.TOO_FEW_REPLICAS);

    private WriteRejection() {}

    public static boolean rejectsWrites(NodeView node) {
        return node.issue().filter(issue -> REASONS.contains(issue.reason())).isPresent();
    }

    public static boolean lacksReplicas(NodeView node) {
        return node.issue()
                .filter(issue -> issue.reason() == Degraded.TOO_FEW_REPLICAS)
                .isPresent();
    }
}
