package io.redtier.operator.rediscluster.exporter;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the PodMonitors of RedisClusters. There is no informer for them: their kind may come and go, and an operator
 * must work without it. Thread-safe.
 */
public final class PodMonitors {

    private final Map<String, String> labels;
    private final Clock clock;
    private final Duration repeat;
    /** What was written last, by UID of the RedisCluster. */
    private final Slot<Written> written;

    private record Written(Optional<GenericKubernetesResource> wanted, Optional<String> problem, Instant at) {}

    /**
     * @param labels by which Prometheus selects PodMonitors
     * @param repeat how soon one is written again, which somebody may have changed or not let the operator write
     */
    public PodMonitors(ClusterMemory memory, Map<String, String> labels, Clock clock, Duration repeat) {
        this.written = memory.slot();
        this.labels = labels;
        this.clock = clock;
        this.repeat = repeat;
    }

    /** Writes or deletes that of {@code cluster}; says why that is not possible, and what to do. */
    public Optional<String> apply(RedisCluster cluster, KubernetesClient client) {
        Optional<GenericKubernetesResource> wanted = ClusterSpec.hasPodMonitor(cluster)
                ? Optional.of(ExporterPodMonitor.of(cluster, labels))
                : Optional.empty();
        String uid = cluster.getMetadata().getUid();
        Written last = written.get(uid);
        if (last == null || !last.wanted().equals(wanted) || isDue(last)) {
            last = new Written(wanted, write(cluster, wanted, client), clock.instant());
            written.put(uid, last);
        }
        return last.problem();
    }

    private boolean isDue(Written last) {
        return (last.wanted().isPresent() || last.problem().isPresent())
                && last.at().plus(repeat).isBefore(clock.instant());
    }

    private static Optional<String> write(
            RedisCluster cluster, Optional<GenericKubernetesResource> wanted, KubernetesClient client) {
        try {
            if (wanted.isPresent()) {
                client.genericKubernetesResources(ExporterPodMonitor.KIND)
                        .inNamespace(cluster.getMetadata().getNamespace())
                        .resource(wanted.get())
                        .forceConflicts()
                        .serverSideApply();
            } else {
                delete(cluster, client);
            }
            return Optional.empty();
        } catch (KubernetesClientException e) {
            boolean unknown = e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
            if (wanted.isEmpty()) {
                // Where the operator may not look, it has written none.
                boolean none = unknown || e.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
                return none
                        ? Optional.empty()
                        : Optional.of("the PodMonitor cannot be deleted: " + Brief.quote(e.getMessage()));
            }
            return Optional.of(
                    unknown
                            ? "the PodMonitor CRD is not installed; install Prometheus Operator, or set "
                                    + "spec.monitoring.podMonitor: false to use annotations instead"
                            : "the PodMonitor cannot be applied: " + ServerRefusal.advice(e));
        }
    }

    /** Only one that is the operator's own. */
    private static void delete(RedisCluster cluster, KubernetesClient client) {
        Resource<GenericKubernetesResource> monitor = client.genericKubernetesResources(ExporterPodMonitor.KIND)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(ClusterNames.exporter(cluster));
        GenericKubernetesResource found = monitor.get();
        if (found != null && found.hasOwnerReferenceFor(cluster.getMetadata().getUid())) {
            monitor.delete();
        }
    }
}
