package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.effectivespec.EffectiveSpec;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep.Maintenance;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.fleet.FleetMember;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.observation.UnreadyNodes;
import io.redtier.operator.rediscluster.placement.SpreadStep;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.replacement.PodReplacements;
import io.redtier.operator.rediscluster.replacement.PodReplacements.Decision;
import io.redtier.operator.rediscluster.replacement.RolloutFacts;
import io.redtier.operator.rediscluster.resize.InPlaceResize;
import io.redtier.operator.rediscluster.resize.ResizeResult;
import io.redtier.operator.rediscluster.resize.ResizeSubject;
import io.redtier.operator.rediscluster.rollout.RejectedPods;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the facts for {@link PodReplacements}, and resizes pods in place. Thread-safe. */
@Singleton
final class RolloutStep {

    private final Clock clock;
    private final Duration progressDeadline;
    private final SpreadStep spread;
    private final InPlaceResize resize;
    private final RejectedPods rejected;
    private final PlanExecution execution;
    private final UnreadyNodes unreadyNodes = new UnreadyNodes();

    RolloutStep(
            ClusterMemory memory,
            RejectedPods rejected,
            PlanExecution execution,
            EventRecorder events,
            Clock clock,
            OperatorConfig config) {
        this.rejected = rejected;
        this.execution = execution;
        this.clock = clock;
        this.progressDeadline = config.rediscluster().progressDeadline();
        this.spread = new SpreadStep(memory, clock);
        this.resize = new InPlaceResize(
                memory, clock, (cluster, message) -> events.record(cluster, ClusterEvent.POD_RESIZED, message));
    }

    /** @param spreads whether the plan only improves the spread of the pods */
    record Replacements(ClusterState state, boolean spreads) {}

    Replacements plan(Reconciliation pass, EffectiveSpec spec, Applied applied) {
        ReplacementCheck check = ReplacementCheck.of(pass.cluster, pass.context);
        RolloutFacts facts = facts(pass, spec, applied, check);
        Decision decision = PodReplacements.decide(facts, clock.instant());
        Optional<BlockingError> resizing = facts.resized().pending();
        ModeChange.Wait wait = decision.update().troubles().isEmpty() ? applied.replicasWait() : ModeChange.Wait.NONE;
        // The remark about StorageClasses is permanent, and must not hide a rejection.
        Optional<BlockingError> error = applied.error()
                .filter(found -> found.reason() != ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS)
                .or(() -> rejection(pass.cluster, check, decision.rejections(), pass.context))
                .or(() -> wait.fork().map(fork -> fork.describe(resizing)))
                .or(() -> resizing)
                .or(wait::step)
                .or(applied::error);
        return new Replacements(
                decision.state().withError(error).with(faults(pass, applied.observed(), decision.state())),
                decision.moves());
    }

    /** Records the executed steps of a plan that improves the spread. A refused restart does not use up the pod's move. */
    void recordMoves(RedisCluster cluster, List<Step> done) {
        done.forEach(step -> spread.done(cluster, step));
    }

    private RolloutFacts facts(Reconciliation pass, EffectiveSpec spec, Applied applied, ReplacementCheck check) {
        Observed observed = applied.observed();
        RedisCluster cluster = pass.cluster;
        Context<RedisCluster> context = pass.context;
        Maintenance maintenance = spec.maintenance();
        Set<StatefulSet> sets = context.getSecondaryResources(StatefulSet.class);
        Set<Pod> pods = context.getSecondaryResources(Pod.class);
        Rollout rollout = Rollout.of(cluster, sets, pods, context);
        ResizeResult resized = ClusterPods.redisSet(cluster, sets)
                .map(set -> resize(
                        pass, spec, observed, set, pods, rollout.rollingUpdate().data()))
                .orElse(ResizeResult.NONE);
        return new RolloutFacts(
                cluster,
                observed.nodes(),
                observed.pods().ready(),
                rollout,
                new RolloutFacts.Timing(
                        maintenance.window(),
                        maintenance.topology(),
                        maintenance.changes(cluster, context),
                        progressDeadline,
                        applied.mayRoll() ? Optional.empty() : Optional.of(FleetMember.of(cluster, sets))),
                new ResizeResult(
                        resized.kept(), resized.pending(), resized.approval().filter(any -> !spec.holdsReplicas())),
                DataVolumes.deletedClaims(cluster, context.getSecondaryResources(PersistentVolumeClaim.class)),
                new RolloutLookups(
                        pass, observed.pods(), check, spread, execution, rollout.rollingUpdate(), clock.instant()));
    }

    private KubernetesFaults faults(Reconciliation pass, Observed observed, ClusterState state) {
        Set<Pod> pods = pass.context.getSecondaryResources(Pod.class);
        Set<String> primaries = state.observation().primaries();
        if (ClientAccess.terminating(pods, primaries).findAny().isPresent()) {
            pass.repeatWithin(Duration.ofSeconds(2));
        }
        return new KubernetesFaults(
                state.faults().deletedClaims(),
                unreadyNodes.describe(observed.pods(), pass.context.getClient()),
                ClientAccess.wrongSelector(
                                pass.cluster, pass.context.getSecondaryResources(Service.class), pods, primaries)
                        .or(() -> ClientAccess.slowShutdown(pods, primaries, clock.instant())));
    }

    private ResizeResult resize(
            Reconciliation pass,
            EffectiveSpec spec,
            Observed observed,
            StatefulSet set,
            Set<Pod> pods,
            RollingSet rolling) {
        ClusterObservation nodes = observed.nodes();
        Set<String> forking = new HashSet<>(pass.forkRoom(observed).lacking().keySet());
        if (!spec.holdsReplicas()) {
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
                        new ResizeSubject.Forks(forking, spec.holdsReplicas())),
                pass.context.getClient());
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
