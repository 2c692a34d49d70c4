package io.redtier.operator.status;

import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.ConditionType;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Progressing;
import io.redtier.crds.conditions.SharedConditions.Reconciling;
import io.redtier.crds.conditions.SharedConditions.Stalled;
import io.redtier.crds.conditions.StatusCondition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The conditions {@code Reconciling} and {@code Stalled}, from which Flux and other users of kstatus derive an object's
 * health. Each is present only while it is true. Pure.
 */
public final class GitOpsConditions {

    private GitOpsConditions() {}

    /**
     * Returns at most one of the two: kstatus would follow whichever comes first.
     *
     * @param failure a condition which shows that the spec cannot be applied until a user acts
     * @param progress a condition which shows that the operator is still applying the spec
     */
    public static Optional<StatusCondition> of(Optional<StatusCondition> failure, Optional<StatusCondition> progress) {
        return failure.map(cause -> copy(Stalled.TYPE, cause))
                .or(() -> progress.map(cause -> copy(Reconciling.TYPE, cause)));
    }

    public static Optional<StatusCondition> ofCluster(List<StatusCondition> conditions) {
        return of(ConditionCatalog.REDIS_CLUSTER, conditions, ConfigurationApplied.TYPE, Progressing.TYPE);
    }

    public static Optional<StatusCondition> ofPolicy(List<StatusCondition> conditions) {
        return of(ConditionCatalog.POLICY, conditions, Accepted.TYPE, Enforced.TYPE);
    }

    /** @param progress the conditions whose bad status shows that the spec is not applied yet, by priority */
    private static Optional<StatusCondition> of(
            ConditionCatalog catalog, List<StatusCondition> conditions, ConditionType... progress) {
        Function<StatusCondition, Optional<Reason>> reason = one -> catalog.reason(one.type(), one.reason());
        List<StatusCondition> unapplied = Stream.of(progress)
                .flatMap(type -> conditions.stream().filter(one -> one.is(type) && one.truth() == type.bad()))
                .filter(one -> reason.apply(one).filter(Reason::isTolerated).isEmpty())
                .toList();
        return of(
                Stream.concat(unapplied.stream(), conditions.stream())
                        .filter(one ->
                                reason.apply(one).filter(Reason::isStalling).isPresent())
                        .findFirst(),
                unapplied.stream().findFirst());
    }

    private static StatusCondition copy(ConditionType type, StatusCondition cause) {
        return new StatusCondition(type.name(), type.bad(), cause.reason(), cause.message());
    }
}
