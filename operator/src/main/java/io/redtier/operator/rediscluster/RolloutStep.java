package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.FeatureConditions.FleetRolloutPending;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.conversion.SentinelConversion;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep.Maintenance;
import io.redtier.operator.rediscluster.fleet.Demand;
import io.redtier.operator.rediscluster.fleet.FleetMember;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.AnnouncedHostnames;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.observation.SwitchoverRequests;
import io.redtier.operator.rediscluster.observation.UnreadyNodes;
import io.redtier.operator.rediscluster.observation.VolumeReplacement;
import io.redtier.operator.rediscluster.placement.SpreadStep;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.resize.InPlaceResize;
import io.redtier.operator.rediscluster.resize.ResizeResult;
import io.redtier.operator.rediscluster.resize.ResizeSubject;
import io.redtier.operator.rediscluster.rollout.RejectedPods;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds to the plan which pods are to be replaced, and takes out what waits for the maintenance window. Thread-safe. */
@Singleton
final class RolloutStep {

    private final Clock clock;
    private final Duration progressDeadline;
    private final SpreadStep spread;
    private final InPlaceResize resize;
    private final RejectedPods rejected;
    private final FleetRollouts fleet;
    private final UnreadyNodes unreadyNodes = new UnreadyNodes();

    RolloutStep(
            ClusterMemory memory,
            RejectedPods rejected,
            FleetRollouts fleet,
            EventRecorder events,
            Clock clock,
            OperatorConfig config) {
        this.rejected = rejected;
        this.fleet = fleet;
        this.clock = clock;
        this.progressDeadline = config.rediscluster().progressDeadline();
        this.spread = new SpreadStep(memory, clock);
        this.resize = new InPlaceResize(
                memory, clock, (cluster, message) -> events.record(cluster, ClusterEvent.POD_RESIZED, message));
    }

    void recallFleetPlace(Reconciliation pass) {
        pass.mayRoll = fleet.mayRoll(pass.cluster, pass.context.getPrimaryCache()::list);
    }

    void updateFleetPlace(Reconciliation pass) {
        Demand demand = FleetMember.of(pass.cluster, pass.context.getSecondaryResources(StatefulSet.class))
                .demand(
                        pass.state,
                        pass.spec.window(),
                        pass.observed.error().isEmpty(),
                        clock.instant().minus(progressDeadline));
        fleet.update(pass.cluster, demand, pass.context.getPrimaryCache()::list);
    }

    void reportFleetPlace(Reconciliation pass) {
        Optional<StatusCondition> condition = fleet.condition(pass.cluster);
        pass.status.add(condition);
        pass.status.edit(
                status -> status.setRolloutHalt(fleet.halt(pass.cluster).orElse(null)));
        if (!pass.mayRoll
                && condition
                        .filter(one -> one.is(FleetRolloutPending.ROLLING_OUT))
                        .isPresent()) {
            pass.repeatWithin(Duration.ofSeconds(1));
        }
    }

    void reportMaintenance(Reconciliation pass) {
        pass.status.add(MaintenanceStep.condition(
                pass.cluster, pass.spec.window(), pass.state.observation().deferred()));
    }

    void planReplacements(Reconciliation pass) {
        RedisCluster cluster = pass.cluster;
        Context<RedisCluster> context = pass.context;
        Observed seen = pass.observed;
        Maintenance maintenance = pass.spec.maintenance();
        Set<StatefulSet> sets = context.getSecondaryResources(StatefulSet.class);
        Set<Pod> pods = context.getSecondaryResources(Pod.class);
        Rollout rollout = Rollout.of(cluster, sets, pods, context);
        ResizeResult resized = ClusterPods.redisSet(cluster, sets)
                .map(set -> resize(pass, set, pods, rollout.rollingUpdate().data()))
                .orElse(ResizeResult.NONE);
        RollingUpdate update = rollout.rollingUpdate()
                .keeping(resized.kept())
                .keeping(SentinelConversion.keptPods(
                        cluster, rollout.rollingUpdate().data()));
        ClusterObservation updating = seen.nodes()
                .defer(maintenance.topology())
                .with(update, maintenance.window(), progressDeadline, clock.instant())
                .withDeferred(maintenance.changes(cluster, context));
        if (!pass.mayRoll) {
            List<Step> added = updating.plan().steps().stream()
                    .filter(step -> !seen.nodes().plan().steps().contains(step))
                    .toList();
            updating = updating.withhold(FleetMember.of(cluster, sets).stepsThatNeedAPlace(added, update));
        }
        ClusterObservation rolling = resized.approval()
                .filter(any -> !pass.spec.holdsReplicas())
                .map(updating::awaiting)
                .orElse(updating);
        VolumeReplacement.Result volumes = VolumeReplacement.plan(
                cluster,
                rolling,
                rollout.rollingUpdate(),
                DataVolumes.deletedClaims(cluster, context.getSecondaryResources(PersistentVolumeClaim.class)));
        ClusterObservation planned = volumes.observation()
                .withhold(volumes.observation().plan().steps().stream()
                        .filter(step -> awaitsDnsCaches(step, pass))
                        .collect(Collectors.toSet()));
        ReplacementCheck check = ReplacementCheck.of(cluster, context);
        Map<Step, String> withheld = new LinkedHashMap<>();
        if (!ClusterSpec.isPaused(cluster)) {
            planned.plan().steps().forEach(step -> check.ofStep(step).ifPresent(why -> withheld.put(step, why)));
        }
        ClusterObservation nodes =
                planned.withhold(withheld.keySet()).with(SwitchoverRequests.pending(cluster, clock.instant()));
        // The remark about StorageClasses is permanent, and must not hide a rejection.
        Optional<BlockingError> error = pass.error
                .filter(found -> found.reason() != ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS)
                .or(() -> rejection(cluster, check, withheld.values(), context))
                .or(() -> pass.forkWait
                        .filter(any -> update.troubles().isEmpty())
                        .map(wait -> wait.describe(resized.pending())))
                .or(resized::pending)
                .or(() -> pass.modeChange.filter(any -> update.troubles().isEmpty()))
                .or(() -> pass.error);
        KubernetesFaults faults = new KubernetesFaults(
                volumes.problem(),
                unreadyNodes.describe(seen.pods(), context.getClient()),
                ClientAccess.wrongSelector(
                                cluster, context.getSecondaryResources(Service.class), pods, nodes.primaries())
                        .or(() -> ClientAccess.slowShutdown(pods, nodes.primaries(), clock.instant())));
        if (ClientAccess.terminating(pods, nodes.primaries()).findAny().isPresent()) {
            pass.repeatWithin(Duration.ofSeconds(2));
        }
        ClusterState state = ClusterState.of(error, rollout, nodes, seen.pods())
                .with(faults)
                .at(cluster, progressDeadline, clock.instant());
        pass.state = state.isHealthy()
                        && volumes.problem().isEmpty()
                        && !Following.hasCopy(cluster)
                        && !state.rollingOut()
                        && !ClusterSpec.isPaused(cluster)
                        && maintenance.window().allows(Disruption.POD_RESTART)
                ? spread.next(cluster, seen.pods(), nodes.topology().ownership(), rollout.rollingUpdate(), context)
                        .filter(step -> check.ofStep(step).isEmpty() && !awaitsDnsCaches(step, pass))
                        .map(step -> ClusterState.of(error, rollout, nodes.with(step), seen.pods())
                                .with(faults))
                        .orElse(state)
                : state;
    }

    private ResizeResult resize(Reconciliation pass, StatefulSet set, Set<Pod> pods, RollingSet rolling) {
        ClusterObservation nodes = pass.observed.nodes();
        Set<String> forking = new HashSet<>(pass.forkRoom().lacking().keySet());
        if (!pass.spec.holdsReplicas()) {
            forking.retainAll(pass.cluster.getSpec().getReplicas() > 0 ? nodes.primaries() : Set.of());
        }
        return resize.apply(
                new ResizeSubject(
                        pass.cluster,
                        set,
                        pods,
                        rolling,
                        pass.context.getSecondaryResources(PersistentVolumeClaim.class),
                        nodes.onlyCopies(),
                        nodes.topology().sole(),
                        new ResizeSubject.Forks(forking, pass.spec.holdsReplicas())),
                pass.context.getClient());
    }

    /** Returns whether a step is a switchover, not requested by a user, to a pod that clients may not find by name yet. */
    private boolean awaitsDnsCaches(Step step, Reconciliation pass) {
        return step instanceof Handover handover
                && AnnouncedHostnames.areOn(pass.cluster)
                && ClusterSpec.failoverRequest(pass.cluster, clock.instant()).isEmpty()
                && pass.context
                        .getSecondaryResourcesAsStream(Pod.class)
                        .filter(pod -> pod.getMetadata()
                                .getName()
                                .equals(handover.replica().pod()))
                        .anyMatch(pod -> AnnouncedHostnames.mayBeCached(pod, clock.instant()));
    }

    /** Returns the rejection of a Redis or sentinel pod: first of a missing pod, then of a future pod. */
    private Optional<BlockingError> rejection(
            RedisCluster cluster, ReplacementCheck check, Collection<String> withheld, Context<RedisCluster> context) {
        return rejected.of(cluster, context).stream()
                .filter(rejection -> !rejection.setName().equals(ClusterNames.exporter(cluster)))
                .map(rejection -> rejection.describe(cluster))
                .findFirst()
                .or(check::keptTemplate)
                .or(() -> withheld.stream().findFirst())
                .map(message -> new BlockingError(ConfigurationApplied.POD_REJECTED, message));
    }
}
