package io.redtier.operator.rediscluster.fleet;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.OperatorChange;
import io.redtier.operator.rediscluster.rollout.PodStartFailure;
import io.redtier.operator.rediscluster.rollout.RejectedPods.Rejection;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decisions about the operator's own change to one RedisCluster. Pure.
 *
 * @param changed the StatefulSets for which such a change is outstanding
 */
public record FleetMember(RedisCluster cluster, List<StatefulSet> changed) {

    public static FleetMember of(RedisCluster cluster, Collection<StatefulSet> sets) {
        return new FleetMember(
                cluster,
                ClusterPods.owned(cluster, sets).stream()
                        .filter(OperatorChange::isOutstanding)
                        .toList());
    }

    /**
     * Returns the names of the StatefulSets that keep their template while the RedisCluster has no place. If a pod does
     * not work with its template, the new template may be the repair, and does not wait.
     *
     * @param loading names of the pods that load their data, which may take any time
     * @param overdue a pod that has been unready since before this time does not work
     */
    public static Set<String> setsThatCanWait(
            RollingUpdate update, List<Rejection> rejections, Set<String> loading, Instant overdue) {
        Predicate<RollingPod> broken = pod -> pod.current()
                && !pod.ready()
                && !pod.terminating()
                && (pod.failure().filter(PodStartFailure::lasting).isPresent()
                        || (pod.since().isBefore(overdue) && !loading.contains(pod.name())));
        return Stream.of(update.sentinels(), update.data())
                .filter(set -> !set.observed() || set.pods().stream().noneMatch(broken))
                .map(RollingSet::name)
                .filter(name -> rejections.stream()
                        .noneMatch(one -> one.setName().equals(name) && !PodAdmission.isOutage(one.message())))
                .collect(Collectors.toSet());
    }

    /** Returns the steps of a rolling update that need a place. Repairs, rollbacks and users' edits need none. */
    public List<Step> stepsThatNeedAPlace(List<Step> steps, RollingUpdate update) {
        boolean onlyForOperator = Stream.of(update.sentinels(), update.data())
                .filter(set -> !set.outdated().isEmpty())
                .allMatch(set -> changed.stream()
                        .anyMatch(one ->
                                one.getMetadata().getName().equals(set.name()) && TemplateRollback.isOnTrial(one)));
        // An edit that removes all replicas takes effect only after the rolling update.
        boolean delaysScaleIn =
                cluster.getSpec().getReplicas() == 0 && update.data().replicas() > ClusterSpec.dataPods(cluster);
        return onlyForOperator && !delaysScaleIn
                ? steps.stream().filter(step -> Disruption.of(step).isPresent()).toList()
                : List.of();
    }

    /**
     * Returns what the change needs now.
     *
     * @param applicable whether the spec is valid, so that the StatefulSets can be written
     * @param overdue a rolling update that got its place before this time must have started
     */
    public Demand demand(ClusterState state, MaintenanceWindow window, boolean applicable, Instant overdue) {
        if (changed.isEmpty()) {
            return Demand.NONE;
        }
        if (changed.stream().anyMatch(set -> TemplateRollback.refusal(set, "").isPresent())) {
            return Demand.ROLLED_BACK;
        }
        boolean started = changed.stream().anyMatch(TemplateRollback::isOnTrial);
        boolean allServe = state.rollout().rollingUpdate().allServe();
        boolean rejected = !applicable || changed.stream().anyMatch(ReplacementCheck::hasRejected);
        boolean postponed = !window.allows(Disruption.POD_RESTART)
                || state.observation().approvalNeeded().isPresent();
        // A pod that is being replaced keeps the place, because the new pod may still fail.
        boolean idle = allServe && state.plan().steps().isEmpty();
        boolean cannotFinish = !applicable && !state.rollout().rollingUpdate().isUnderWay();
        if (ClusterSpec.isPaused(cluster) || (started ? idle && (postponed || cannotFinish) : postponed || rejected)) {
            return Demand.BLOCKED;
        }
        if (started ? state.rolloutHealth().stall().isPresent() : gotPlaceBefore(overdue)) {
            return Demand.STALLED;
        }
        boolean healthy = state.observation().health().whole()
                && state.plan().problems().isEmpty()
                && state.faults().deletedClaims().isEmpty();
        // Sentinels that cannot reach the primary may need the new template to recover.
        boolean cutOff = !state.observation().sentinels().quorum().cutOff().isEmpty();
        return allServe && (healthy || cutOff) ? Demand.READY : Demand.UNHEALTHY;
    }

    private boolean gotPlaceBefore(Instant time) {
        return ClusterSpec.conditions(cluster).stream()
                .filter(FleetRolloutPending.ROLLING_OUT::matches)
                .anyMatch(condition ->
                        Instant.parse(condition.getLastTransitionTime()).isBefore(time));
    }
}
