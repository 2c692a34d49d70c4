package io.redtier.operator.rediscluster.effectivespec;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.AutoscalingActive;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.AutoscalingSpec;
import io.redtier.crds.rediscluster.AutoscalingStatus;
import io.redtier.crds.rediscluster.PeakStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SizingStatus;
import io.redtier.operator.backup.RunningBackups;
import io.redtier.operator.rediscluster.autoscaling.Autoscaler;
import io.redtier.operator.rediscluster.autoscaling.Autoscaler.Limits;
import io.redtier.operator.rediscluster.autoscaling.Load;
import io.redtier.operator.rediscluster.autoscaling.LoadMeter;
import io.redtier.operator.rediscluster.autoscaling.LoadMeter.Target;
import io.redtier.operator.rediscluster.autoscaling.LoadMeter.Work;
import io.redtier.operator.rediscluster.autoscaling.NodeLoad;
import io.redtier.operator.rediscluster.autoscaling.OtherAutoscaler;
import io.redtier.operator.rediscluster.autoscaling.PeakMeter;
import io.redtier.operator.rediscluster.autoscaling.RightSize;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.AppliedTopology;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.usage.LatestUsage;
import io.redtier.runtime.document.values.Durations;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides how many shards and replicas an autoscaled RedisCluster has. The numbers are in its status, and the next
 * reconciliation takes them for those of the spec. Thread-safe.
 */
public final class AutoscalingStep {

    private final Clock clock;
    private final OtherAutoscaler others;
    private final PeakMeter peaks;
    private final LatestUsage usage;
    private final Slot<Meters> meters;

    /** Of one RedisCluster, which is reconciled by one thread at a time. */
    private record Meters(LoadMeter shards, LoadMeter replicas) {}

    /** @param peaks says when nodes are asked for their load, too */
    public AutoscalingStep(ClusterMemory memory, Clock clock, PeakMeter peaks, LatestUsage usage) {
        this.usage = usage;
        this.meters = memory.slot();
        this.clock = clock;
        this.peaks = peaks;
        this.others = new OtherAutoscaler(memory, clock);
    }

    /** What the status says. */
    public record Report(AutoscalingStatus status, SizingStatus sizing, Optional<StatusCondition> condition) {}

    /** Returns the number of shards that autoscaling has chosen; empty if it does not scale shards. */
    static Optional<Integer> shards(RedisCluster cluster, Context<RedisCluster> context) {
        AutoscalingSpec spec = cluster.getSpec().getAutoscaling();
        if (!isOn(cluster) || spec.getMaxShards() == null) {
            return Optional.empty();
        }
        int now = decided(cluster)
                .map(AutoscalingStatus::getShards)
                .orElseGet(() ->
                        AppliedTopology.inForce(cluster, context).getSpec().getShards());
        return Optional.of(within(now, minShards(spec), spec.getMaxShards()));
    }

    /** Returns the number of replicas that autoscaling has chosen; empty if it does not scale replicas. */
    static Optional<Integer> replicas(RedisCluster cluster, Context<RedisCluster> context) {
        AutoscalingSpec spec = cluster.getSpec().getAutoscaling();
        if (!isOn(cluster) || spec.getMaxReplicas() == null) {
            return Optional.empty();
        }
        int now = decided(cluster)
                .map(AutoscalingStatus::getReplicas)
                .orElseGet(() ->
                        AppliedTopology.inForce(cluster, context).getSpec().getReplicas());
        return Optional.of(within(now, minReplicas(spec), spec.getMaxReplicas()));
    }

    /** A RedisCluster that was restored from its manifest has no status; its applied topology counts instead. */
    private static Optional<AutoscalingStatus> decided(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus()).map(RedisClusterStatus::getAutoscaling);
    }

    /** Whether the operator decides how many nodes {@code cluster} has. */
    static boolean isOn(RedisCluster cluster) {
        AutoscalingSpec spec = cluster.getSpec().getAutoscaling();
        return spec != null && !Boolean.TRUE.equals(spec.getDryRun());
    }

    /** Whether all that changes the number of its nodes follows from its load. */
    static boolean decidesNodes(RedisCluster cluster) {
        return isOn(cluster)
                && (!ClusterSpec.isSharded(cluster)
                        || cluster.getSpec().getAutoscaling().getMaxShards() != null);
    }

    private static int within(int number, int min, int max) {
        return Math.max(min, Math.min(max, number));
    }

    private static int minShards(AutoscalingSpec spec) {
        return Optional.ofNullable(spec.getMinShards()).orElse(3);
    }

    private static int minReplicas(AutoscalingSpec spec) {
        return Optional.ofNullable(spec.getMinReplicas()).orElse(1);
    }

    public Report apply(RedisCluster cluster, Observed observed, ClusterState state, Context<RedisCluster> context) {
        AutoscalingSpec spec = cluster.getSpec().getAutoscaling();
        SizingStatus sizing = sizing(cluster, observed, state);
        if (spec == null) {
            meters.remove(cluster.getMetadata().getUid());
            return new Report(null, sizing, Optional.empty());
        }
        boolean dryRun = !isOn(cluster);
        AutoscalingStatus before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getAutoscaling)
                .orElseGet(AutoscalingStatus::new);
        AutoscalingStatus status = new AutoscalingStatus();
        status.setScaledOutAt(before.getScaledOutAt());
        status.setScaledInAt(before.getScaledInAt());
        Optional<String> conflict =
                spec.getMaxReplicas() == null ? Optional.empty() : others.of(cluster, context.getClient());
        Meters of = meters.computeIfAbsent(
                cluster.getMetadata().getUid(), uid -> new Meters(new LoadMeter(Work.ALL), new LoadMeter(Work.READS)));
        List<String> words = new ArrayList<>();
        if (spec.getMaxShards() != null) {
            Limits limits = limits(spec, minShards(spec), spec.getMaxShards(), 0);
            int shards = cluster.getSpec().getShards();
            List<Load> loads = of.shards()
                    .add(
                            clock.instant(),
                            loads(cluster, observed, state, NodeView::isPrimary),
                            target(spec),
                            limits.calm());
            int next = next(cluster, state, limits, shards, loads, status, "shards", words, context.getClient());
            status.setShards(dryRun ? null : next);
        }
        if (spec.getMaxReplicas() != null) {
            Limits limits = limits(spec, minReplicas(spec), spec.getMaxReplicas(), 1);
            int replicas = cluster.getSpec().getReplicas();
            int groups = Math.max(1, state.observation().topology().groups().size());
            List<Load> loads = of
                    .replicas()
                    .add(
                            clock.instant(),
                            loads(cluster, observed, state, node -> !node.isPrimary()),
                            target(spec),
                            limits.calm())
                    .stream()
                    .map(load -> new Load(load.at(), 0, load.work() / groups))
                    .toList();
            int next = conflict.isPresent()
                    ? replicas
                    : next(cluster, state, limits, replicas, loads, status, "replicas", words, context.getClient());
            status.setReplicas(dryRun ? null : next);
        }
        String text = String.join("; ", words);
        return new Report(
                status,
                sizing,
                Optional.of(conflict.map(who -> AutoscalingActive.OTHER_AUTOSCALER.with(
                                who + " also scales the replicas, so the operator does not change their number; "
                                        + "delete it, or remove spec.autoscaling.maxReplicas"))
                        .orElseGet(() -> dryRun
                                ? AutoscalingActive.DRY_RUN.with(text)
                                : words.isEmpty()
                                        ? AutoscalingActive.NO_LOAD_YET.with(
                                                "waiting for the first load measurements of the Redis nodes")
                                        : AutoscalingActive.SCALING.with(text))));
    }

    private SizingStatus sizing(RedisCluster cluster, Observed observed, ClusterState state) {
        SizingStatus before = Optional.ofNullable(cluster.getStatus())
                .map(RedisClusterStatus::getSizing)
                .orElse(null);
        Map<String, NodeLoad> nodes = loads(cluster, observed, state, node -> true);
        List<PeakStatus> seen = before == null ? List.of() : before.getPeaks();
        List<PeakStatus> now = peaks.add(cluster.getMetadata().getUid(), seen, nodes);
        if (now.equals(seen)) {
            return before;
        }
        SizingStatus sizing = new SizingStatus();
        sizing.setPeaks(now);
        sizing.setAdvice(RightSize.advice(
                cluster,
                now,
                nodes.values().stream().mapToLong(NodeLoad::maxBytes).max().orElse(0)));
        return sizing;
    }

    private int next(
            RedisCluster cluster,
            ClusterState state,
            Limits limits,
            int nodes,
            List<Load> loads,
            AutoscalingStatus status,
            String what,
            List<String> words,
            KubernetesClient client) {
        if (loads.isEmpty() || !state.serves()) {
            return nodes;
        }
        int decided =
                new Autoscaler(limits).decide(nodes, at(status.getScaledOutAt()), at(status.getScaledInAt()), loads);
        boolean fewer = decided < nodes;
        boolean stays = decided == nodes
                || fewer && !(state.isHealthy() && !state.rollingOut() && !RunningBackups.exist(cluster, client));
        int next = stays ? nodes : decided;
        Load now = loads.get(loads.size() - 1);
        words.add(next + " " + what + "; needed by memory: " + (int) Math.ceil(now.memory())
                + ", by operations and CPU: " + (int) Math.ceil(now.work()));
        if (!stays && isOn(cluster)) {
            String at = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
            if (fewer) {
                status.setScaledInAt(at);
            } else {
                status.setScaledOutAt(at);
            }
        }
        return next;
    }

    private static Instant at(String time) {
        return time == null ? Instant.EPOCH : Instant.parse(time);
    }

    private static Limits limits(AutoscalingSpec spec, int min, int max, int spare) {
        return new Limits(
                min,
                max,
                Durations.parse(spec.getScaleOutCooldown()),
                Durations.parse(spec.getScaleInCooldown()),
                spare);
    }

    private static Target target(AutoscalingSpec spec) {
        return new Target(
                spec.getMemoryPercent() / 100.0,
                spec.getCpuPercent() / 100.0,
                Optional.ofNullable(spec.getOpsPerSecondPerNode()));
    }

    private Map<String, NodeLoad> loads(
            RedisCluster cluster, Observed observed, ClusterState state, Predicate<NodeView> which) {
        return state.nodes().stream()
                .filter(node -> node.isUp() && which.test(node))
                .filter(node -> observed.config().readings().load(node.pod()).isPresent())
                .collect(Collectors.toMap(NodeView::uid, node -> observed.config()
                        .readings()
                        .load(node.pod())
                        .orElseThrow()
                        .withEvictionCommands(usage.eviction(cluster).commands().applyAsLong(node.ip()))));
    }
}
