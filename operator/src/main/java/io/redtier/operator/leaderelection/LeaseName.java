package io.redtier.operator.leaderelection;

import io.redtier.operator.OperatorConfig;

/** Names the Lease of this operator for {@code status.operatorLease}. */
public final class LeaseName {

    private LeaseName() {}

    /** Returns {@code <namespace>/<name>}, or {@code none} if the operator runs without leader election. */
    public static String of(OperatorConfig config) {
        return config.lease()
                .namespace()
                .map(namespace -> namespace + "/" + LeaderElection.NAME)
                .orElse("none");
    }
}
