package io.redtier.operator.rediscluster.exporter;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.status.StatusCondition;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Condition MetricsExported: whether Prometheus can find the metrics of each node. No other one depends on it. Pure. */
public final class ExporterCondition {

    public static final String TYPE = "MetricsExported";
    public static final String FAILING = "ExporterFailing";
    public static final String UNMONITORED = "PodMonitorMissing";

    private ExporterCondition() {}

    /**
     * Empty where there are to be no exporters.
     *
     * @param podMonitor why there is no PodMonitor, though there should be one
     */
    public static Optional<StatusCondition> of(
            RedisCluster cluster,
            Collection<StatefulSet> statefulSets,
            Collection<Pod> pods,
            Optional<String> podMonitor) {
        if (!ClusterSpec.hasExporter(cluster)) {
            return Optional.empty();
        }
        RollingSet exporters = ClusterPods.owned(cluster, statefulSets).stream()
                .filter(set -> set.getMetadata().getName().equals(ClusterNames.exporter(cluster)))
                .findFirst()
                .map(set -> RollingSet.of(set, pods))
                .orElseGet(RollingSet::none);
        List<String> troubles = new RollingUpdate(RollingSet.none(), exporters).troubles();
        if (!troubles.isEmpty()) {
            return Optional.of(isFalse(TYPE, FAILING, troubles.get(0) + ". Redis keeps serving. " + remedy(cluster)));
        }
        if (podMonitor.isPresent()) {
            return Optional.of(isFalse(TYPE, UNMONITORED, podMonitor.get()));
        }
        long ready =
                exporters.pods().stream().filter(RollingSet.RollingPod::ready).count();
        return Optional.of(
                ready == exporters.replicas() && ready > 0
                        ? isTrue(TYPE, "Running", "each node has an exporter")
                        : isFalse(TYPE, "Starting", ready + " of " + exporters.replicas() + " exporters are ready"));
    }

    private static String remedy(RedisCluster cluster) {
        return "Correct spec.exporter or the object that the error names; see: kubectl describe pods -l "
                + Labels.CLUSTER
                + "="
                + cluster.getMetadata().getName() + "," + Labels.COMPONENT + "=" + Labels.EXPORTER + " -n "
                + cluster.getMetadata().getNamespace();
    }
}
