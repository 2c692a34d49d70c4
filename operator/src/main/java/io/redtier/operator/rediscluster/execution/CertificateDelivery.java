package io.redtier.operator.rediscluster.execution;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.LoadedTrust;
import io.redtier.operator.rediscluster.redis.ServedCertificates;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Delivers the certificate with a new pod's address within seconds. Clients of the sentinels and of Cluster mode verify that
 * address, and the kubelet's periodic refresh takes a minute or more. Thread-safe.
 */
@Singleton
public final class CertificateDelivery {

    /** The kubelet may not have seen the new Secret at the first request. */
    private static final long REPEAT_SECONDS = 3;

    /** After this time, the periodic refresh has had its turn, and further requests would not help. */
    private static final Duration NEW_POD = Duration.ofMinutes(5);

    private final ServedCertificates served;
    private final LoadedTrust nodes;
    private final Clock clock;

    public CertificateDelivery(ServedCertificates served, LoadedTrust nodes, Clock clock) {
        this.served = served;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Returns whether a pod is still waiting for its certificate. */
    public boolean deliver(
            TlsFiles files, List<PodRef> pods, ClusterCredentials credentials, Context<RedisCluster> context) {
        Instant now = clock.instant();
        boolean waiting = false;
        for (PodRef ref : pods) {
            if (ref.canBeAsked()
                    && !ref.terminating()
                    && served.lacksAddress(credentials.clusterUid(), ref)
                    && files.isNamed(ref.ip())) {
                Optional<Pod> pod = context.getSecondaryResourcesAsStream(Pod.class)
                        .filter(found -> found.getMetadata().getUid().equals(ref.uid()))
                        .filter(found -> Instant.parse(found.getMetadata().getCreationTimestamp())
                                .plus(NEW_POD)
                                .isAfter(now))
                        .findFirst();
                if (pod.isPresent()) {
                    ConfigMapRefresh.annotate(
                            pod.get(), "tls-" + now.getEpochSecond() / REPEAT_SECONDS, context.getClient());
                    nodes.reloadCertificate(ref, credentials);
                    waiting = true;
                }
            }
        }
        return waiting;
    }
}
