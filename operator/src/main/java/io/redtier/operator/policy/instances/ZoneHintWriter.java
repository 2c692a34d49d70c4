package io.redtier.operator.policy.instances;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.ReplicaReads;
import io.redtier.operator.Labels;
import io.redtier.operator.network.Zones;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.ReadyPods;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/** Tells the instances that read from replicas which Redis nodes are in their zone. Thread-safe. */
final class ZoneHintWriter {

    private static final Logger LOG = Logger.getLogger(ZoneHintWriter.class);

    private final ReadyPods pods;
    private final RedisDocuments redis;
    private final Zones zones = Zones.expected();

    ZoneHintWriter(ReadyPods pods, RedisDocuments redis) {
        this.pods = pods;
        this.redis = redis;
    }

    /**
     * Updates the hints of one workload on one Redis. A failure is only logged, because reads work without hints.
     *
     * @param hash the workload's hash of reports, as it was just read
     */
    void update(PolicyDocument document, ClusterId cluster, ClusterEndpoint endpoint, Map<String, String> hash) {
        Workload workload = document.workload();
        try {
            Map<String, String> changes = ZoneHints.changes(
                    hash,
                    !hash.isEmpty() && prefersSameZone(document, cluster) ? addressesByZone(cluster) : Map.of(),
                    new PodZones(workload));
            if (!changes.isEmpty()) {
                redis.updateHash(endpoint, KeySchema.reportsKey(workload), changes);
            }
        } catch (JedisException | KubernetesClientException e) {
            LOG.warnf(
                    "Cannot tell the instances of %s which replicas are in their zone; will retry: %s",
                    PublishedNames.text(workload), e.getMessage());
        }
    }

    private boolean prefersSameZone(PolicyDocument document, ClusterId id) {
        return pods.watch()
                        .cluster(id)
                        .filter(found -> found.object() instanceof RedisCluster cluster
                                && cluster.getSpec().getReplicaReads() == ReplicaReads.PreferSameZone)
                        .isPresent()
                && document.caches().values().stream()
                        .anyMatch(cache -> cache.readFrom() == ReadFrom.PreferReplica
                                && cache.cluster().equals(id.text()));
    }

    /** Includes the primaries, so that the hints stay valid after a failover. */
    private Map<String, List<String>> addressesByZone(ClusterId cluster) {
        Map<String, List<String>> byZone = pods
                .client()
                .pods()
                .inNamespace(cluster.namespace())
                .withLabels(Labels.selector(cluster.name(), Labels.REDIS))
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .sorted(Comparator.comparing(pod -> pod.getStatus().getPodIP()))
                .collect(Collectors.groupingBy(
                        pod -> zones.of(pod, pods.client()),
                        HashMap::new,
                        Collectors.mapping(pod -> pod.getStatus().getPodIP(), Collectors.toList())));
        byZone.remove("");
        return byZone;
    }

    /** Returns the zone for the host name of a pod. Lists the workload's pods at the first call. */
    private final class PodZones implements UnaryOperator<String> {

        private final Workload workload;
        private Map<String, Pod> byHostName;

        PodZones(Workload workload) {
            this.workload = workload;
        }

        @Override
        public String apply(String hostName) {
            if (byHostName == null) {
                byHostName = pods.byHostName(workload);
            }
            return Optional.ofNullable(byHostName.get(hostName))
                    .map(pod -> zones.of(pod, pods.client()))
                    .orElse("");
        }
    }
}
