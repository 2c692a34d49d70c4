package io.redtier.operator.rediscluster.placement;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads Kubernetes nodes and PersistentVolumes, and caches them for all RedisClusters. An operator that watches only some
 * namespaces has no permission to read either. Thread-safe.
 */
final class Inventory {

    private final Clock clock;
    private final Cache<String, Optional<PersistentVolume>> volumes =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(10)).build();

    private Instant listedAt = Instant.MIN;
    private List<Node> nodes = List.of();

    Inventory(Clock clock) {
        this.clock = clock;
    }

    /** Returns the Kubernetes nodes as they were at most {@code maxAge} ago; empty if they cannot be listed. */
    synchronized List<Node> nodes(KubernetesClient client, Duration maxAge) {
        Instant now = clock.instant();
        if (listedAt.isBefore(now.minus(maxAge))) {
            listedAt = now;
            try {
                nodes = client.nodes().list().getItems();
            } catch (KubernetesClientException e) {
                nodes = List.of();
            }
        }
        return nodes;
    }

    /** Returns the PersistentVolume; empty if it cannot be read. */
    Optional<PersistentVolume> volume(String name, KubernetesClient client) {
        return volumes.get(name, key -> {
            try {
                return Optional.ofNullable(
                        client.persistentVolumes().withName(key).get());
            } catch (KubernetesClientException e) {
                return Optional.empty();
            }
        });
    }
}
