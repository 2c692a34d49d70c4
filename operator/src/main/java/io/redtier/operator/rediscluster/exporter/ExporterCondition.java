package io.redtier.operator.rediscluster.exporter;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.MetricsExported;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.RejectedPods;
import io.redtier.operator.rediscluster.rollout.RejectedPods.Rejection;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Condition MetricsExported: whether Prometheus can find the metrics of each node. Thread-safe. */
@Singleton
public final class ExporterCondition {

    private final PodMonitors monitors;
    private final RejectedPods rejected;

    ExporterCondition(RejectedPods rejected, ClusterMemory memory, OperatorConfig config, Clock clock) {
        this.rejected = rejected;
        this.monitors = new PodMonitors(
                memory,
                config.monitoring().labelMap(),
                clock,
                config.rediscluster().usersResync());
    }

    /** Applies the PodMonitor, and returns why that has failed. */
    public Optional<String> applyMonitor(RedisCluster cluster, KubernetesClient client) {
        return monitors.apply(cluster, client);
    }

    /** @param podMonitor the result of {@link #applyMonitor} */
    public Optional<StatusCondition> report(
            RedisCluster cluster, Optional<String> podMonitor, Context<RedisCluster> context) {
        if (!ClusterSpec.hasExporter(cluster)) {
            return Optional.empty();
        }
        for (Rejection rejection : rejected.of(cluster, context)) {
            if (rejection.setName().equals(ClusterNames.exporter(cluster))) {
                return Optional.of(MetricsExported.POD_REJECTED.with(rejection.describe(cluster)));
            }
        }
        RollingSet exporters = ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class)).stream()
                .filter(set -> set.getMetadata().getName().equals(ClusterNames.exporter(cluster)))
                .findFirst()
                .map(set -> RollingSet.of(set, context.getSecondaryResources(Pod.class)))
                .orElseGet(RollingSet::none);
        List<String> troubles = new RollingUpdate(RollingSet.none(), exporters).troubles();
        if (!troubles.isEmpty()) {
            return Optional.of(MetricsExported.EXPORTER_FAILING.with(
                    troubles.get(0) + ". Redis keeps serving. " + remedy(cluster)));
        }
        if (podMonitor.isPresent()) {
            return Optional.of(MetricsExported.POD_MONITOR_MISSING.with(podMonitor.get()));
        }
        long ready =
                exporters.pods().stream().filter(RollingSet.RollingPod::ready).count();
        return Optional.of(
                ready == exporters.replicas() && ready > 0
                        ? MetricsExported.RUNNING.with("each node has an exporter")
                        : MetricsExported.STARTING.with(
                                ready + " of " + exporters.replicas() + " exporters are ready"));
    }

    private static String remedy(RedisCluster cluster) {
        return "Correct spec.exporter or the object that the error names; see: kubectl describe pods -l "
                + Labels.CLUSTER
                + "="
                + cluster.getMetadata().getName() + "," + Labels.COMPONENT + "=" + Labels.EXPORTER + " -n "
                + cluster.getMetadata().getNamespace();
    }
}
