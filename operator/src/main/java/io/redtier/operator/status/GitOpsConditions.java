package io.redtier.operator.status;

import java.util.Optional;

/**
 * The conditions {@code Reconciling} and {@code Stalled}, from which Flux and other users of kstatus derive an object's
 * health. Each is present only while it is true. Pure.
 */
public final class GitOpsConditions {

    public static final String RECONCILING = "Reconciling";
    public static final String STALLED = "Stalled";

    private GitOpsConditions() {}

    /**
     * Returns at most one of the two: kstatus would follow whichever comes first.
     *
     * @param failure a condition which shows that the spec cannot be applied until a user acts
     * @param progress a condition which shows that the operator is still applying the spec
     */
    public static Optional<StatusCondition> of(Optional<StatusCondition> failure, Optional<StatusCondition> progress) {
        return failure.map(cause -> copy(STALLED, cause)).or(() -> progress.map(cause -> copy(RECONCILING, cause)));
    }

    /** The message is shortened here, so that {@code status.details} has the full text only once. */
    private static StatusCondition copy(String type, StatusCondition cause) {
        return StatusCondition.isTrue(type, cause.reason(), Brief.of(cause.message()));
    }
}
