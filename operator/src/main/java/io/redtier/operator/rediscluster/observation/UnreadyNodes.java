package io.redtier.operator.rediscluster.observation;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.Listing;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.status.ServerRefusal;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Kubernetes nodes that are NotReady. Kubernetes marks all pods of such a node as not ready, so only the
 * nodes of those pods are read. Thread-safe.
 */
public final class UnreadyNodes {

    private final Cache<String, Boolean> unready =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(5)).build();

    /** An operator that watches only some namespaces may not read nodes, and must not fill the audit log. */
    private final Cache<String, Boolean> forbidden =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofHours(1)).build();

    /** Returns one sentence for each such node that has pods of the RedisCluster. */
    public List<String> describe(ClusterPods pods, KubernetesClient client) {
        return Stream.concat(pods.data().stream(), pods.sentinels().stream())
                .filter(pod -> !pod.machine().isEmpty() && !pods.ready().contains(pod.name()))
                .collect(Collectors.groupingBy(
                        PodRef::machine, TreeMap::new, Collectors.mapping(PodRef::name, Listing.names())))
                .entrySet()
                .stream()
                .filter(node -> forbidden.getIfPresent(node.getKey()) == null)
                .filter(node -> unready.get(node.getKey(), name -> isUnready(name, client)))
                .map(node -> "Kubernetes node " + node.getKey() + " is NotReady (pods: " + node.getValue() + ")")
                .toList();
    }

    private boolean isUnready(String name, KubernetesClient client) {
        try {
            Node node = client.nodes().withName(name).get();
            return node != null
                    && node.getStatus() != null
                    && node.getStatus().getConditions().stream()
                            .anyMatch(one -> "Ready".equals(one.getType()) && !"True".equals(one.getStatus()));
        } catch (KubernetesClientException e) {
            if (ServerRefusal.is(e)) {
                forbidden.put(name, true);
            }
            return false;
        }
    }
}
