package io.redtier.operator.rediscluster.redis;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.HostAndPort;

/**
 * Finds out which certificates nodes serve. A pod that has the right one is not asked again until another one is wanted.
 * Thread-safe.
 */
@ApplicationScoped
public class ServedCertificates {

    private static final Logger LOG = Logger.getLogger(ServedCertificates.class);

    private final NodeConnector connector;
    private final ParallelCalls parallelCalls = new ParallelCalls("redis-certificates");
    private final Slot<Map<String, X509Certificate>> right;

    public ServedCertificates(ClusterMemory memory, NodeConnector connector) {
        this.right = memory.slot();
        this.connector = connector;
    }

    /**
     * Names of the pods that run and serve another certificate, or none.
     *
     * @param nodes serial number of the one that data pods are to have
     * @param sentinels the same for sentinels
     */
    public List<String> outdated(
            String clusterUid, ClusterPods pods, Transport.Tls tls, String nodes, String sentinels) {
        Map<String, X509Certificate> known = right.computeIfAbsent(clusterUid, uid -> new ConcurrentHashMap<>());
        known.keySet()
                .retainAll(Stream.concat(pods.data().stream(), pods.sentinels().stream())
                        .map(PodRef::uid)
                        .toList());
        List<String> outdated = new ArrayList<>();
        compare(pods.data(), RedisPorts.REDIS, nodes, tls, known, outdated);
        compare(pods.sentinels(), RedisPorts.SENTINEL, sentinels, tls, known, outdated);
        return outdated;
    }

    private void compare(
            List<PodRef> pods,
            int port,
            String wanted,
            Transport.Tls tls,
            Map<String, X509Certificate> known,
            List<String> outdated) {
        List<PodRef> unknown = pods.stream()
                .filter(pod -> pod.canBeAsked() && !pod.terminating() && !wanted.equals(serial(known.get(pod.uid()))))
                .toList();
        parallelCalls.ask(
                unknown, pod -> presented(pod, port, tls).map(certificate -> known.put(pod.uid(), certificate)));
        unknown.stream()
                .filter(pod -> !wanted.equals(serial(known.get(pod.uid()))))
                .map(PodRef::name)
                .forEach(outdated::add);
    }

    /** Returns whether {@link #outdated} has seen the pod present a certificate that lacks the pod's address. */
    public boolean lacksAddress(String clusterUid, PodRef pod) {
        X509Certificate presented = right.getOrDefault(clusterUid, Map.of()).get(pod.uid());
        return presented != null && !TlsFiles.names(presented, pod.ip());
    }

    /** Returns when the first certificate expires that {@link #outdated} has seen. */
    public Optional<Instant> firstExpiry(String clusterUid) {
        return right.getOrDefault(clusterUid, Map.of()).values().stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
    }

    private static String serial(X509Certificate certificate) {
        return certificate == null ? "" : certificate.getSerialNumber().toString(16);
    }

    private Optional<X509Certificate> presented(PodRef pod, int port, Transport.Tls tls) {
        try {
            return Optional.of(connector.certificate(new HostAndPort(pod.ip(), port), tls));
        } catch (IOException e) {
            LOG.debugf("%s presents no certificate: %s", pod.name(), e.getMessage());
            return Optional.empty();
        }
    }

    @PreDestroy
    public void stop() {
        parallelCalls.close();
    }
}
