package io.redtier.operator.rediscluster.status;

import io.redtier.operator.status.GitOpsConditions;
import io.redtier.operator.status.StatusCondition;
import io.redtier.operator.status.StatusCondition.Truth;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Summarizes the conditions of a RedisCluster for GitOps tools. Pure. */
final class ClusterProgress {

    /** A missing Secret is not among these reasons: the same sync may still create it. */
    private static final Set<String> NEEDS_USER = Set.of(
            "RolloutFailed",
            "RestartNeedsApproval",
            "Refused",
            "ApplyRefused",
            "NameTaken",
            "SecretNotAllowed",
            "PasswordRefused",
            "CertificateRefused",
            "VolumesNotResized",
            "VolumesOfAnotherMode");

    /** These states can last for days, and must not hold up a sync. */
    private static final Set<String> ACCEPTABLE = Set.of("Paused", "MaintenancePending", "VolumesOfAnotherClass");

    private ClusterProgress() {}

    /** Returns {@code Stalled} or {@code Reconciling}; empty if the spec is applied. */
    static Optional<StatusCondition> condition(List<StatusCondition> conditions) {
        Optional<StatusCondition> unapplied = find(conditions, "ConfigurationApplied", Truth.FALSE)
                .filter(condition -> !ACCEPTABLE.contains(condition.reason()));
        return GitOpsConditions.of(
                unapplied
                        .filter(condition -> NEEDS_USER.contains(condition.reason()))
                        .or(() -> find(conditions, "Degraded", Truth.TRUE)
                                .filter(condition -> condition.reason().equals("ScaleInRefused"))),
                unapplied.or(() -> find(conditions, "Progressing", Truth.TRUE)));
    }

    private static Optional<StatusCondition> find(List<StatusCondition> conditions, String type, Truth truth) {
        return conditions.stream()
                .filter(condition -> condition.type().equals(type) && condition.truth() == truth)
                .findFirst();
    }
}
