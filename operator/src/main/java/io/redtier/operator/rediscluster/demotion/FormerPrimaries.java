package io.redtier.operator.rediscluster.demotion;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.demotion.DisconnectSchedule.Decision;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClientList;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/** Carries out the {@link DisconnectSchedule}. Its state is in the pods' annotations, so a new leader resumes it. Thread-safe. */
@Singleton
public final class FormerPrimaries {

    private static final Logger LOG = Logger.getLogger(FormerPrimaries.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final KubernetesClient client;
    private final Connections connections;
    private final Clock clock;

    public FormerPrimaries(KubernetesClient client, Connections connections, Clock clock) {
        this.client = client;
        this.connections = connections;
        this.clock = clock;
    }

    /**
     * Marks the primary's pod, and disconnects the clients of former primaries whose round is due.
     *
     * @param pods the cached pods of the RedisCluster
     * @return the time until the next round; empty if none is pending
     */
    public Optional<Duration> disconnectClients(
            Collection<Pod> pods, List<NodeView> nodes, ClusterCredentials credentials) {
        List<Duration> pending = new ArrayList<>();
        for (NodeView node : nodes) {
            pods.stream()
                    .filter(pod -> pod.getMetadata().getUid().equals(node.uid()) && !node.terminating())
                    .findFirst()
                    .flatMap(pod -> advance(pod, node, credentials))
                    .ifPresent(pending::add);
        }
        return pending.stream().min(Duration::compareTo);
    }

    private Optional<Duration> advance(Pod cached, NodeView node, ClusterCredentials credentials) {
        Decision expected = decide(cached, node);
        if (expected.annotation().equals(annotation(cached))) {
            return expected.nextRound();
        }
        PodResource resource =
                client.pods().inNamespace(cached.getMetadata().getNamespace()).withName(node.pod());
        try {
            // An outdated copy could repeat a round, or miss that the pod is the primary again.
            Pod pod = expected.annotation().equals(Optional.of(DisconnectSchedule.PRIMARY)) ? cached : resource.get();
            if (pod == null || !pod.getMetadata().getUid().equals(node.uid())) {
                return Optional.empty();
            }
            Decision decision = decide(pod, node);
            if (decision.disconnect() && !disconnect(node, credentials)) {
                return Optional.of(RETRY);
            }
            if (!decision.annotation().equals(annotation(pod))) {
                ObjectNode patch = JsonNodeFactory.instance.objectNode();
                patch.putObject("metadata")
                        .putObject("annotations")
                        .put(
                                DisconnectSchedule.ANNOTATION,
                                decision.annotation().orElse(null));
                client.pods().resource(pod).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
            }
            return decision.nextRound();
        } catch (KubernetesClientException | JedisException e) {
            LOG.debugf("Will retry to disconnect the clients of %s: %s", node.pod(), e.getMessage());
            return Optional.of(RETRY);
        }
    }

    /** A pod that has lost the label in this reconciliation may not have been marked as the primary yet. */
    private Decision decide(Pod pod, NodeView node) {
        return DisconnectSchedule.decide(
                Labels.PRIMARY.equals(pod.getMetadata().getLabels().get(Labels.ROLE)),
                annotation(pod).or(() -> Optional.of(DisconnectSchedule.PRIMARY)
                        .filter(any -> Labels.PRIMARY.equals(node.roleLabel()))),
                clock.instant());
    }

    private static Optional<String> annotation(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(DisconnectSchedule.ANNOTATION));
    }

    /** Returns false if the Redis node may have clients, but does not answer. */
    private boolean disconnect(NodeView node, ClusterCredentials credentials) {
        return switch (node.state()) {
            case UNUSED, STOPPED, DOWN -> true;
            case UNREACHABLE, FOREIGN -> false;
            case LOADING, UP -> {
                ClientList.disconnect(
                        connections, node, credentials, clients -> ClientFilters.ofApps(clients, node.ip()));
                yield true;
            }
        };
    }
}
