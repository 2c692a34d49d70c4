package io.redtier.operator.network;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.Ticker;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.operator.Labels;
import io.redtier.operator.status.ServerRefusal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The zones that pods are in. Kubernetes copies them from the nodes to the pods from 1.35 on; where it does not, the
 * pod's node is read once an hour, and one word of it is kept. Not watched: thousands of nodes that say every minute
 * how they are would cost more than the answer is worth. Thread-safe.
 */
public final class Zones {

    private static final Logger LOG = Logger.getLogger(Zones.class);
    private static final Duration VALID = Duration.ofHours(1);
    private static final Duration VALID_WITHOUT_LABEL = Duration.ofMinutes(1);

    private final Cache<String, NodeZone> byNode;

    /** @param zone empty if the node has no zone label, or if the operator may not read the node */
    private record NodeZone(String zone, boolean readable) {}

    public Zones() {
        this(VALID, Ticker.systemTicker());
    }

    private Zones(Duration validWithoutLabel, Ticker ticker) {
        byNode = Caffeine.newBuilder()
                .ticker(ticker)
                .expireAfter(Expiry.<String, NodeZone>creating(
                        (name, node) -> node.readable() && node.zone().isEmpty() ? validWithoutLabel : VALID))
                .build();
    }

    /** Returns an instance for features that need zones. It notices within a minute that a node got its label. */
    public static Zones expected() {
        return expected(Ticker.systemTicker());
    }

    static Zones expected(Ticker ticker) {
        return new Zones(VALID_WITHOUT_LABEL, ticker);
    }

    /** {@return the zone of the pod's node; empty where there is none or it can't be known} */
    public String of(Pod pod, KubernetesClient client) {
        String copied = zone(pod.getMetadata().getLabels());
        String node = pod.getSpec().getNodeName();
        return copied.isEmpty() && node != null
                ? Optional.ofNullable(byNode.get(node, name -> read(name, client)))
                        .map(NodeZone::zone)
                        .orElse("")
                : copied;
    }

    /** {@return null for what may be known a moment later} */
    private static NodeZone read(String name, KubernetesClient client) {
        try {
            Node node = client.nodes().withName(name).get();
            return node == null ? null : new NodeZone(zone(node.getMetadata().getLabels()), true);
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                return null;
            }
            LOG.warnf(
                    "The operator has no permission to read Kubernetes node %s, so it does not know the node's zone. "
                            + "The copies of a shard are spread only across nodes, and reads may leave their zone: %s",
                    name, ServerRefusal.words(e));
            return new NodeZone("", false);
        }
    }

    private static String zone(Map<String, String> labels) {
        return labels == null ? "" : labels.getOrDefault(Labels.ZONE, "");
    }
}
