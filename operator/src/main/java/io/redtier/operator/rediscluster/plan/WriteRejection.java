package io.redtier.operator.rediscluster.plan;

import java.util.Set;

/** Decides which issues of a Redis node make writes fail although the node answers. Pure. */
public final class WriteRejection {

    /** Reason of the issue of a primary that has fewer replicas than {@code min-replicas-to-write}. */
    public static final String TOO_FEW_REPLICAS = "TooFewReplicas";

    private static final Set<String> REASONS = Set.of("DiskWritesFailing", "MemoryFull", TOO_FEW_REPLICAS);

    private WriteRejection() {}

    public static boolean rejectsWrites(NodeView node) {
        return node.issue().filter(issue -> REASONS.contains(issue.reason())).isPresent();
    }

    public static boolean lacksReplicas(NodeView node) {
        return node.issue()
                .filter(issue -> issue.reason().equals(TOO_FEW_REPLICAS))
                .isPresent();
    }
}
