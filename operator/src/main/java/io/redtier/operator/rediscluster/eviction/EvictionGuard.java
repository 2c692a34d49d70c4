package io.redtier.operator.rediscluster.eviction;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.StatefulPolicies;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.config.MaxMemory;
import io.redtier.operator.rediscluster.eviction.MemoryReduction.Usage;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds back a lower {@code maxmemory} or another eviction policy that would do harm, and reports the keys that any other
 * reduction evicts. Thread-safe.
 */
@Singleton
public final class EvictionGuard {

    /** The part of the spec that decides how much data fits. */
    private record Capacity(long maxMemory, int shards) {
        static Capacity of(RedisCluster cluster) {
            return new Capacity(
                    NodeMemoryLimit.of(cluster).orElse(0L),
                    ClusterSpec.isSharded(cluster) ? cluster.getSpec().getShards() : 1);
        }
    }

    private final Slot<Capacity> accepted;
    private final StatefulPolicies policies;
    private final EventRecorder events;

    EvictionGuard(ClusterMemory memory, StatefulPolicies policies, EventRecorder events) {
        this.accepted = memory.slot();
        this.policies = policies;
        this.events = events;
    }

    /** Returns why the spec has to wait. Call this before the directives are set. */
    public Optional<BlockingError> objection(RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        if (Following.hasCopy(cluster)) {
            return Optional.empty();
        }
        Optional<MemoryReduction> reduction = reduction(cluster, observed, context);
        return observed.config()
                .evictionPolicy()
                .flatMap(before -> objection(new EvictionChange(cluster, before), reduction, observed, context))
                .or(() -> reduction.flatMap(lower -> lower.objection(() -> policies.countOn(cluster))));
    }

    private Optional<BlockingError> objection(
            EvictionChange change,
            Optional<MemoryReduction> reduction,
            Observed observed,
            Context<RedisCluster> context) {
        if (!change.starts() && !change.endsImplicitly()) {
            return Optional.empty();
        }
        RedisCluster cluster = change.cluster();
        Optional<String> harm = reduction.flatMap(lower -> lower.finding(() -> policies.countOn(cluster)));
        return change.starts()
                ? change.objectionToStart(policies.workloadsNeedingAllKeys(cluster), harm)
                : change.objectionToEnd(
                        usage(cluster, observed, true, context), unobserved(cluster, observed, context), harm);
    }

    private Optional<MemoryReduction> reduction(
            RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        Capacity before = accepted.get(cluster.getMetadata().getUid());
        Capacity now = Capacity.of(cluster);
        boolean lowered = AppliedMaxMemory.isLowered(cluster, context);
        // Drift is repaired without asking. A lower value is checked until the objects have it, because the data may
        // grow.
        if (now.equals(before) && !lowered && !MaxMemory.of(cluster, context).isLimitLowered()) {
            return Optional.empty();
        }
        List<String> unobserved = lowered ? unobserved(cluster, observed, context) : List.of();
        return Optional.of(new MemoryReduction(cluster, usage(cluster, observed, true, context), unobserved));
    }

    /**
     * Records that the Redis nodes have accepted the directives, and reports the keys that this costs.
     *
     * @param observed the observation from before the directives were set
     * @param changed whether a directive was changed
     */
    public void accept(RedisCluster cluster, Observed observed, boolean changed, Context<RedisCluster> context) {
        Capacity now = Capacity.of(cluster);
        boolean isNew = !now.equals(accepted.put(cluster.getMetadata().getUid(), now));
        if (Following.hasCopy(cluster) || !(isNew || changed)) {
            return;
        }
        boolean scalesIn = isNew && now.shards() < observed.nodes().primaries().size();
        List<String> unobserved = isNew && AppliedMaxMemory.isLowered(cluster, context)
                ? unobserved(cluster, observed, context)
                : List.of();
        new MemoryReduction(cluster, usage(cluster, observed, isNew, context), unobserved)
                .evictions(scalesIn ? now.shards() : 0)
                .ifPresent(message -> events.record(cluster, ClusterEvent.KEYS_EVICTED, message));
    }

    /** Returns the pods that may hold data of an unknown size. A replica's data is no larger than that of its primary. */
    private static List<String> unobserved(RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        List<NodeView> nodes = observed.nodes().nodes();
        boolean lacksPrimary =
                nodes.stream().filter(node -> node.isUp() && node.isPrimary()).count()
                        < Capacity.of(AppliedTopology.inForce(cluster, context)).shards();
        return nodes.stream()
                .filter(node -> switch (node.state()) {
                    case LOADING, UNREACHABLE, FOREIGN -> true;
                    case STOPPED, DOWN -> lacksPrimary && ClusterSpec.isPersistent(cluster);
                    case UNUSED, UP -> false;
                })
                .map(NodeView::pod)
                .toList();
    }

    /** @param afterReplacement whether to include the {@code maxmemory} that new pods will start with */
    private static List<Usage> usage(
            RedisCluster cluster, Observed observed, boolean afterReplacement, Context<RedisCluster> context) {
        MaxMemory maxMemory = MaxMemory.of(cluster, context);
        long specified = NodeMemoryLimit.of(cluster).orElse(Long.MAX_VALUE);
        boolean replaced = afterReplacement && maxMemory.isLimitLowered();
        Map<String, Pod> pods = context.getSecondaryResourcesAsStream(Pod.class)
                .collect(Collectors.toMap(pod -> pod.getMetadata().getUid(), pod -> pod));
        List<Usage> all = new ArrayList<>();
        for (NodeView node : observed.nodes().nodes()) {
            Pod pod = pods.get(node.uid());
            observed.config()
                    .readings()
                    .memory(node.pod())
                    .filter(memory -> node.isUp() && pod != null)
                    .ifPresent(memory -> {
                        long own = maxMemory
                                .forPod(pod, Optional.of(memory.maxBytes()))
                                .orElse(specified);
                        all.add(new Usage(
                                node.pod(),
                                node.isPrimary() ? node.data().keys() : 0,
                                memory,
                                replaced ? Math.min(own, specified) : own));
                    });
        }
        return all;
    }
}
