package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.tls.TlsPods;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jboss.logging.Logger;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Asks pods of backups how far they are. No password is shown to them. Thread-safe. */
@ApplicationScoped
class ProgressQuery {

    private static final Logger LOG = Logger.getLogger(ProgressQuery.class);

    private final KubernetesClient client;
    private final NodeConnector connector;

    ProgressQuery(KubernetesClient client, NodeConnector connector) {
        this.client = client;
        this.connector = connector;
    }

    /** Empty if the pod does not say, for which there are many reasons and none matters: its end is what counts. */
    Optional<SnapshotProgress> ask(Pod pod, String cluster) {
        if (pod.getStatus().getPodIP() == null
                || !"Running".equals(pod.getStatus().getPhase())) {
            return Optional.empty();
        }
        try (Jedis jedis = connector.open(
                new HostAndPort(pod.getStatus().getPodIP(), RedisPorts.REDIS), null, null, transport(pod, cluster))) {
            byte[] answer = (byte[]) jedis.sendCommand(() -> "PROGRESS".getBytes(StandardCharsets.US_ASCII));
            return SnapshotProgress.parse(new String(answer, StandardCharsets.UTF_8));
        } catch (JedisException e) {
            LOG.debugf(
                    "Cannot read the backup progress of pod %s: %s",
                    pod.getMetadata().getName(), e.getMessage());
            return Optional.empty();
        }
    }

    /** It speaks as the nodes did when it was made. */
    private Transport transport(Pod pod, String name) {
        if (pod.getSpec().getVolumes().stream().noneMatch(volume -> TlsPods.VOLUME.equals(volume.getName()))) {
            return Transport.PLAIN;
        }
        RedisCluster cluster = new RedisCluster();
        cluster.getMetadata().setNamespace(pod.getMetadata().getNamespace());
        cluster.getMetadata().setName(name);
        Secret binding = client.secrets()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(ClusterNames.bindingSecret(cluster))
                .get();
        return PasswordEntry.read(binding, "ca.crt")
                .map(authority ->
                        Transport.tls(authority, ClusterNames.host(cluster, ClusterNames.primary(cluster)), ""))
                .orElse(Transport.PLAIN);
    }
}
