package io.redtier.operator.rediscluster.model;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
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

    private final Cache<String, String> byNode =
            Caffeine.newBuilder().expireAfterWrite(VALID).build();

    /** {@return the zone of the pod's node; empty where there is none or it can't be known} */
    public String of(Pod pod, KubernetesClient client) {
        String copied = zone(pod.getMetadata().getLabels());
        String node = pod.getSpec().getNodeName();
        return copied.isEmpty() && node != null
                ? Optional.ofNullable(byNode.get(node, name -> read(name, client)))
                        .orElse("")
                : copied;
    }

    /** {@return null for what may be known a moment later} */
    private static String read(String name, KubernetesClient client) {
        try {
            Node node = client.nodes().withName(name).get();
            return node == null ? null : zone(node.getMetadata().getLabels());
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                return null;
            }
            LOG.warnf(
                    "The operator has no permission to read Kubernetes node %s, so it spreads "
                            + "the copies of a shard across nodes, not zones: %s",
                    name, ServerRefusal.words(e));
            return "";
        }
    }

    private static String zone(Map<String, String> labels) {
        return labels == null ? "" : labels.getOrDefault(Labels.ZONE, "");
    }
}
