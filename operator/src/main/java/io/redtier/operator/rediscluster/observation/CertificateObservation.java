package io.redtier.operator.rediscluster.observation;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.redis.LoadedTrust;
import io.redtier.operator.rediscluster.redis.ServedCertificates;
import io.redtier.operator.rediscluster.tls.CertificateCondition;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.ObservedTrust;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import io.redtier.operator.rediscluster.tls.TlsPods;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Observes which certificates the pods present and which CAs they trust, for the next step of a change of trust. Thread-safe. */
@Singleton
public final class CertificateObservation {

    private final Certificates certificates;
    private final ServedCertificates served;
    private final LoadedTrust loaded;
    private final Clock clock;

    public CertificateObservation(
            Certificates certificates, ServedCertificates served, LoadedTrust loaded, Clock clock) {
        this.certificates = certificates;
        this.served = served;
        this.loaded = loaded;
        this.clock = clock;
    }

    /**
     * Records the observation, and returns the condition CertificatesValid; empty without TLS.
     *
     * @param loadsTrust whether the Redis nodes are made to load new CAs first
     */
    public Optional<StatusCondition> report(
            RedisCluster cluster, Observed seen, boolean loadsTrust, Context<RedisCluster> context) {
        Optional<TlsFiles> wanted =
                seen.access().tls().files().filter(files -> seen.config().speaksTls(seen.configured()));
        Optional<Transport.Tls> tls = seen.credentials().transport().tls();
        if (wanted.isEmpty() || tls.isEmpty()) {
            certificates.observed(cluster, ObservedTrust.NOTHING);
            return Optional.empty();
        }
        TlsFiles files = wanted.get();
        String uid = cluster.getMetadata().getUid();
        Optional<List<String>> distrusting = files.trustId()
                .filter(id -> loadsTrust)
                .map(id -> Stream.concat(
                                loaded.load(id, seen.pods().data(), seen.credentials()).stream(),
                                TlsPods.sentinelsWithout(id, context).stream())
                        .toList());
        List<String> outdated =
                served.outdated(uid, seen.pods(), tls.get(), files.nodeSerial(), files.sentinelSerial());
        certificates.observed(
                cluster,
                ObservedTrust.of(
                        files,
                        distrusting.filter(List::isEmpty).isPresent(),
                        outdated.isEmpty(),
                        served.firstExpiry(uid)));
        return Optional.of(
                CertificateCondition.of(cluster, files, outdated, distrusting.orElse(List.of()), clock.instant()));
    }
}
