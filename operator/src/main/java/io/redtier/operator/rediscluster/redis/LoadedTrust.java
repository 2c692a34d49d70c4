package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.tls.TlsDirectives;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Finds out which data pods have loaded a trust bundle. A handshake cannot show that, because Redis asks for no client certificate
 * by default. Instead, a node is told to load a copy of the bundle whose file name is unique to it. That succeeds only when the
 * kubelet has delivered the bundle and OpenSSL has accepted it. Thread-safe.
 */
@ApplicationScoped
public class LoadedTrust {

    private static final Logger LOG = Logger.getLogger(LoadedTrust.class);
    private static final String DIRECTIVE = "tls-ca-cert-file";

    private final Connections connections;
    private final ParallelCalls parallelCalls = new ParallelCalls("redis-trust");

    /** The bundle that a pod has loaded, by the UIDs of the RedisCluster and of the pod. */
    private final Slot<Map<String, String>> loaded;

    public LoadedTrust(ClusterMemory memory, Connections connections) {
        this.loaded = memory.slot();
        this.connections = connections;
    }

    /** Has all running pods load the bundle {@code trustId}, and returns the names of those that cannot yet. */
    public List<String> load(String trustId, List<PodRef> pods, ClusterCredentials credentials) {
        Map<String, String> known = loaded.computeIfAbsent(credentials.clusterUid(), uid -> new ConcurrentHashMap<>());
        known.keySet().retainAll(pods.stream().map(PodRef::uid).toList());
        List<PodRef> unknown = pods.stream()
                .filter(pod -> pod.canBeAsked() && !pod.terminating() && !trustId.equals(known.get(pod.uid())))
                .toList();
        parallelCalls.ask(unknown, pod -> known.put(pod.uid(), load(trustId, pod, credentials) ? trustId : ""));
        return unknown.stream()
                .filter(pod -> !trustId.equals(known.get(pod.uid())))
                .map(PodRef::name)
                .toList();
    }

    /** Makes a Redis node read all its TLS files again, by setting a directive to its current value. */
    public void reloadCertificate(PodRef pod, ClusterCredentials credentials) {
        try (Jedis jedis = connections.redis(pod.ip(), credentials)) {
            NodeIdentity.require(jedis, pod.name(), pod.uid());
            jedis.configSet("tls-cert-file", TlsDirectives.DIRECTORY + "/tls.crt");
        } catch (JedisException e) {
            LOG.debugf("%s has not reloaded its certificate: %s", pod.name(), e.getMessage());
        }
    }

    private boolean load(String trustId, PodRef pod, ClusterCredentials credentials) {
        try (Jedis jedis = connections.redis(pod.ip(), credentials)) {
            if (!NodeIdentity.info(jedis).belongsTo(pod.uid())) {
                return false;
            }
            jedis.configSet(DIRECTIVE, TlsDirectives.DIRECTORY + "/" + TlsFiles.bundleFile(trustId));
            // The copy is removed with the next bundle. If this call is lost, the next reconciliation repairs the
            // directive.
            jedis.configSet(DIRECTIVE, TlsDirectives.DIRECTORY + "/ca.crt");
            return true;
        } catch (JedisException e) {
            LOG.debugf("%s has not loaded the trust bundle %s: %s", pod.name(), trustId, e.getMessage());
            return false;
        }
    }

    @PreDestroy
    public void stop() {
        parallelCalls.close();
    }
}
