package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.externalaccess.ExternalPorts;
import io.redtier.operator.rediscluster.fleet.FleetMember;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.maintenance.Disruption;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.metadata.LiveMetadata;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.observation.BlockingErrors;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.persistence.PodSupply;
import io.redtier.operator.rediscluster.persistence.VolumeRollback;
import io.redtier.operator.rediscluster.resources.AppliedInputs;
import io.redtier.operator.rediscluster.rollout.RejectedPods;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.storage.UnboundClaims;
import io.redtier.operator.rediscluster.storage.VolumeAnnotations;
import io.redtier.operator.rediscluster.storage.VolumeClasses;
import io.redtier.operator.rediscluster.storage.VolumeExpansion;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the Kubernetes objects of a RedisCluster, and expands its volumes. Thread-safe. */
@Singleton
public final class ResourceStep {

    private final Clock clock;
    private final Duration progressDeadline;
    private final VolumeExpansion volumes;
    private final VolumeAnnotations notes;
    private final LoadingPods loads;
    private final AppliedInputs applied;
    private final RejectedPods rejected;
    private final AccessRestrictions access;

    ResourceStep(ClusterMemory memory, RejectedPods rejected, Clock clock, OperatorConfig config) {
        this.access = new AccessRestrictions(config);
        this.rejected = rejected;
        this.clock = clock;
        this.progressDeadline = config.rediscluster().progressDeadline();
        this.volumes = new VolumeExpansion(memory, clock);
        this.notes = new VolumeAnnotations(clock);
        this.loads = new LoadingPods(memory, clock);
        this.applied = new AppliedInputs(memory, clock);
    }

    /** Returns what keeps the spec from being applied. */
    Optional<BlockingError> apply(Reconciliation pass, Observed observed, MaintenanceWindow window, boolean mayRoll) {
        access.createPolicy(pass.cluster, pass.context);
        Optional<BlockingError> error =
                observed.error().or(() -> applySpec(pass.cluster, observed, window, mayRoll, pass.context));
        // Also while the spec cannot be applied, because pods may be deleted and the primary may change meanwhile.
        Optional<BlockingError> supply = supplyPods(pass.cluster, pass.context);
        notes.update(pass.cluster, observed.pods(), observed.nodes().primaries(), pass.context);
        if (error.isEmpty()) {
            LiveMetadata.update(pass.cluster, pass.context);
        } else {
            access.applyWhileBlocked(pass.cluster, pass.context);
            LiveMetadata.protect(pass.cluster, pass.context);
        }
        return error.or(() -> supply);
    }

    private static Optional<BlockingError> supplyPods(RedisCluster cluster, Context<RedisCluster> context) {
        return ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class))
                .map(set -> PodSupply.of(
                        set,
                        context.getSecondaryResources(Pod.class),
                        context.getSecondaryResources(PersistentVolumeClaim.class)))
                .flatMap(supply -> supply.execute(context.getClient()));
    }

    private Optional<BlockingError> applySpec(
            RedisCluster cluster,
            Observed observed,
            MaintenanceWindow window,
            boolean mayRoll,
            Context<RedisCluster> context) {
        AcceptedConfig config = observed.configured().accepted().orElseThrow();
        DesiredState desired = new DesiredState(
                observed.nodes().topology().dataPods(),
                progress(cluster, observed.nodes(), context),
                config,
                window.allows(Disruption.POD_TEMPLATE),
                window.allows(Disruption.SENTINEL_RESTART),
                mayRoll ? Set.of() : setsThatCanWait(cluster, observed.nodes(), context));
        WorkflowInput input = new WorkflowInput(cluster, desired, observed.access());
        Optional<BlockingError> error = UnboundClaims.replace(cluster, context)
                .or(() -> applied.ifChanged(input, context, () -> runWorkflow(input, context)));
        if (error.isEmpty()) {
            access.release(cluster, context);
        }
        return error.or(() -> volumes.expand(cluster, context))
                .or(() -> VolumeClasses.problem(cluster, neededClaims(cluster, observed, context), clock.instant()));
    }

    /** Kubernetes also creates claims for running pods without a volume. Those may stay unbound until the pod is replaced. */
    private static List<PersistentVolumeClaim> neededClaims(
            RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        Set<String> unused = observed.pods().data().stream()
                .filter(PodRef::ephemeral)
                .map(pod -> ClusterNames.claim(cluster, pod.ordinal()))
                .collect(Collectors.toSet());
        return context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                .filter(claim -> !unused.contains(claim.getMetadata().getName()))
                .toList();
    }

    /** The API server reports overlapping node ports as an internal error, without their names. */
    private static Optional<BlockingError> runWorkflow(WorkflowInput input, Context<RedisCluster> context) {
        return BlockingErrors.applying(input, context).map(error -> ExternalPorts.overlap(
                        input.cluster(), input.state().dataPods())
                .map(overlap -> new BlockingError(ConfigurationApplied.APPLY_REFUSED, overlap))
                .orElse(error));
    }

    private Set<String> setsThatCanWait(RedisCluster cluster, ClusterObservation nodes, Context<RedisCluster> context) {
        return FleetMember.setsThatCanWait(
                Rollout.of(cluster, context).rollingUpdate(),
                rejected.of(cluster, context),
                loads.with(cluster.getMetadata().getUid(), nodes.loading(), progressDeadline),
                clock.instant().minus(progressDeadline));
    }

    private RolloutProgress progress(RedisCluster cluster, ClusterObservation nodes, Context<RedisCluster> context) {
        Rollout rollout = Rollout.of(cluster, context);
        RolloutProgress progress = rollout.rollingUpdate()
                .progress(
                        nodes.primaries(),
                        loads.with(cluster.getMetadata().getUid(), nodes.loading(), progressDeadline),
                        progressDeadline,
                        clock.instant());
        return new RolloutProgress(
                progress.failure()
                        .or(() -> rollout.failure(rejected.of(cluster, context), nodes.primaries()))
                        .or(() -> rollout.failureOfReplicas(nodes.nodes(), nodes.primaries()))
                        .filter(failure -> !rollbackRisksData(cluster, nodes, context)),
                progress.complete());
    }

    private static boolean rollbackRisksData(
            RedisCluster cluster, ClusterObservation nodes, Context<RedisCluster> context) {
        return ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class))
                .filter(set -> VolumeRollback.risksData(
                        cluster,
                        set,
                        context.getSecondaryResources(Pod.class),
                        context.getSecondaryResources(PersistentVolumeClaim.class),
                        nodes.primaries(),
                        nodes.topology().ownership()))
                .isPresent();
    }

    /**
     * Pods that were loading their data, which may take any time, by UID of their RedisCluster. Their deadline to become
     * ready counts only from then on. Losing this costs a pod that time, if it has just finished loading. Thread-safe.
     */
    public static final class LoadingPods {

        private final Clock clock;
        private final Slot<Map<String, Instant>> seen;

        public LoadingPods(ClusterMemory memory, Clock clock) {
            this.seen = memory.slot();
            this.clock = clock;
        }

        /**
         * Names of the pods that read their data now or did so less than {@code patience} ago.
         *
         * @param loading names of those that do now
         */
        public Set<String> with(String clusterUid, Set<String> loading, Duration patience) {
            Instant now = clock.instant();
            Map<String, Instant> last = new HashMap<>(seen.getOrDefault(clusterUid, Map.of()));
            last.values().removeIf(at -> !at.plus(patience).isAfter(now));
            loading.forEach(pod -> last.put(pod, now));
            if (last.isEmpty()) {
                seen.remove(clusterUid);
            } else {
                seen.put(clusterUid, last);
            }
            return Set.copyOf(last.keySet());
        }
    }
}
