package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.ClientCertificates;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.TlsSpec;
import io.redtier.operator.Labels;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.network.ClusterDomain;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Issues and renews the certificates of RedisClusters, or takes them from the user's Secret. Pods get copies that have been
 * validated, so that a bad certificate does no harm. Thread-safe.
 */
@ApplicationScoped
public class Certificates {

    /** An annotation of a RedisCluster. Each new value makes the operator replace its CA. */
    public static final String RENEW_AUTHORITY = "redtier.io/renew-authority";

    private final ReferencedSecrets secrets;
    private final Clock clock;
    private final Duration notice;
    private final CertManagerCleanup cleanup;
    private final CertManagerRequests requests;
    private final ClusterDomain domain;
    /** The latest files of each RedisCluster, because the informer may not have seen its Secrets yet. */
    private final Slot<TlsFiles> latest;
    /** The certificates and CAs that the pods of each RedisCluster had loaded when they were last observed. */
    private final Slot<ObservedTrust> observed;

    public Certificates(ClusterMemory memory, ReferencedSecrets secrets, Clock clock, OperatorConfig config) {
        this.observed = memory.slot();
        this.requests = new CertManagerRequests(memory, config);
        this.latest = memory.slot();
        this.cleanup = new CertManagerCleanup(memory, secrets, clock);
        this.secrets = secrets;
        this.clock = clock;
        this.notice = config.rediscluster().fileRefresh();
        this.domain = ClusterDomain.of(config.clusterDomain());
    }

    /** A RedisCluster with the files that its pods have now. */
    private record Subject(
            RedisCluster cluster,
            Optional<TlsFiles> before,
            Optional<String> externalHost,
            Context<RedisCluster> context) {}

    /**
     * Returns the certificates that the pods should have.
     *
     * @param acts whether this operator may change anything
     */
    public PreparedTls prepare(
            RedisCluster cluster, boolean acts, Optional<String> externalHost, Context<RedisCluster> context) {
        Optional<TlsFiles> before = stored(cluster, context);
        Subject subject = new Subject(cluster, before, externalHost, context);
        Optional<TlsSpec> spec =
                Optional.ofNullable(cluster.getSpec().getTls()).filter(tls -> ClusterSpec.wantsTls(cluster));
        if (acts) {
            cleanup.apply(cluster, before.isPresent() || requests.wasRequested(cluster), context.getClient());
        }
        if (spec.map(TlsSpec::getCertManager).isEmpty()) {
            requests.forget(cluster);
        }
        if (spec.isEmpty()) {
            // Turning TLS off may wait for the maintenance window, and certificates are renewed until then.
            return remember(
                    cluster,
                    before.filter(files -> TlsPods.needCertificates(context))
                            .map(files -> files.isIssuedByOperator() ? stepToward(issue(subject), subject) : files),
                    Optional.empty());
        }
        if (spec.get().getCertManager() != null) {
            return (acts ? request(subject) : Optional.<String>empty())
                    .map(problem -> reject(subject, "spec.tls.certManager: " + problem))
                    .orElseGet(() -> fromSecret(subject, "spec.tls.certManager", CertificateRequest.name(cluster)));
        }
        if (spec.get().getSecretRef() != null) {
            return fromSecret(
                    subject, "spec.tls.secretRef", spec.get().getSecretRef().getName());
        }
        return remember(cluster, Optional.of(stepToward(issue(subject), subject)), Optional.empty());
    }

    /** Returns the next safe step from the files that the pods have to {@code wanted}. */
    private TlsFiles stepToward(TlsFiles wanted, Subject subject) {
        return subject.before()
                .map(files -> trustChange(subject.cluster())
                        .next(
                                files,
                                wanted,
                                // The operator's CA keeps renewing, and naming new pods, until it is replaced.
                                () -> wanted.authorities().isEmpty() && files.isIssuedByOperator()
                                        ? issue(subject)
                                        : files.withIssuer(
                                                wanted.authorities().or(files::authorities), files.client())))
                .orElse(wanted);
    }

    private TrustChange trustChange(RedisCluster cluster) {
        return new TrustChange(
                observed.getOrDefault(cluster.getMetadata().getUid(), ObservedTrust.NOTHING), clock.instant(), notice);
    }

    /** Requests a certificate from cert-manager, and again when a pod's address changes. Returns why that has failed. */
    private Optional<String> request(Subject subject) {
        RedisCluster cluster = subject.cluster();
        Set<String> issued = subject.before()
                .filter(files -> ClusterSpec.hasSentinels(cluster) && !files.isIssuedByOperator())
                .map(files -> files.sentinels().names())
                .orElse(Set.of());
        return requests.apply(
                cluster,
                CertificateNames.requested(names(cluster, addresses(subject)), subject.externalHost(), domain, issued),
                subject.context().getClient());
    }

    /** Keeps the previous certificates. */
    private PreparedTls reject(Subject subject, String message) {
        secrets.forget(subject.cluster());
        return remember(
                subject.cluster(),
                subject.before(),
                Optional.of(new BlockingError(ConfigurationApplied.CERTIFICATE_REFUSED, message)));
    }

    private PreparedTls remember(RedisCluster cluster, Optional<TlsFiles> files, Optional<BlockingError> error) {
        files.ifPresentOrElse(found -> latest.put(cluster.getMetadata().getUid(), found), () -> forget(cluster));
        return new PreparedTls(
                files,
                files.map(found -> found.clientAuthentication(
                                ClusterSpec.clientCertificates(cluster), clock.instant(), notice))
                        .orElse(PreparedTls.NONE.clientAuthentication()),
                error);
    }

    /** Returns whether the certificates that pods have mounted can be restored, or replaced with trusted ones. */
    public boolean areRecoverable(RedisCluster cluster, Context<RedisCluster> context) {
        return stored(cluster, context).isPresent() || StoredCertificates.canBeReissued(cluster, context);
    }

    /** Drops the remembered certificates. */
    public void forget(RedisCluster cluster) {
        latest.remove(cluster.getMetadata().getUid());
    }

    private Optional<TlsFiles> stored(RedisCluster cluster, Context<RedisCluster> context) {
        return StoredCertificates.read(
                cluster, Optional.ofNullable(latest.get(cluster.getMetadata().getUid())), context);
    }

    /** Returns the files of the operator's own CA, with new certificates where the previous ones are outdated. */
    private TlsFiles issue(Subject subject) {
        RedisCluster cluster = subject.cluster();
        Optional<TlsFiles> before = subject.before();
        Instant now = clock.instant();
        String name = cluster.getMetadata().getName();
        String asked = Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(RENEW_AUTHORITY))
                .orElse("");
        // Clients trust the stored CA, even if the certificates that it signed were deleted.
        Optional<Authorities> present = before.flatMap(TlsFiles::authorities)
                .or(() -> StoredCertificates.authorities(cluster, subject.context()));
        Authorities authorities = Authorities.current(
                present,
                name,
                asked,
                now,
                notice,
                before.map(trustChange(cluster)::mayUseNewCa).orElse(true));
        return new TlsFiles(
                authorities.trusted(),
                current(before.map(TlsFiles::nodes), authorities, name, names(cluster, addresses(subject)), now),
                before.map(TlsFiles::sentinels)
                        .filter(kept -> isCurrent(kept, authorities, CertificateNames.neededBySentinels(cluster), now))
                        .orElseGet(() ->
                                CertificateIssuer.node(authorities.signing(), name, names(cluster, List.of()), now)),
                ClusterSpec.clientCertificates(cluster) == ClientCertificates.None
                        ? Optional.empty()
                        : Optional.of(current(before.flatMap(TlsFiles::client), authorities, name, List.of(), now)),
                Optional.of(authorities));
    }

    private Collection<String> names(RedisCluster cluster, Collection<String> addresses) {
        return CertificateNames.of(cluster, addresses, domain);
    }

    /** Returns the pods' addresses and the external host, whose proxy presents the certificate of the Redis nodes. */
    private static List<String> addresses(Subject subject) {
        Stream<String> pods = subject.context()
                .getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .map(pod -> pod.getStatus() == null ? null : pod.getStatus().getPodIP())
                .filter(address -> address != null && !address.isEmpty());
        return Stream.concat(pods, subject.externalHost().stream()).toList();
    }

    /** Returns the previous certificate, or a new one if it lacks a name, expires soon or has an earlier CA. */
    private static KeyedCertificate current(
            Optional<KeyedCertificate> before,
            Authorities authorities,
            String name,
            Collection<String> names,
            Instant now) {
        return before.filter(certificate -> isCurrent(certificate, authorities, names, now))
                .orElseGet(() -> CertificateIssuer.node(authorities.signing(), name, names, now));
    }

    private static boolean isCurrent(
            KeyedCertificate certificate, Authorities authorities, Collection<String> names, Instant now) {
        return certificate.names().containsAll(names)
                && certificate
                        .notAfter()
                        .minus(CertificateIssuer.NODE_LIFE.dividedBy(3))
                        .isAfter(now)
                && certificate.isSignedBy(authorities.signing());
    }

    private PreparedTls fromSecret(Subject subject, String field, String name) {
        RedisCluster cluster = subject.cluster();
        Optional<RootCaSecret> root = RootCaSecret.of(cluster, other -> secrets.get(cluster, other));
        Optional<String> ofRoot = root.flatMap(RootCaSecret::problem);
        Secret found = secrets.get(cluster, name);
        Secret secret = found != null && root.isPresent() && ofRoot.isEmpty()
                ? root.get().addTo(found)
                : found;
        Optional<String> problem =
                ofRoot.or(() -> CertificateSecret.problem(cluster, name, secret, subject.before(), clock.instant()));
        if (problem.isPresent()) {
            return reject(subject, field + ": " + problem.get());
        }
        KeyedCertificate certificate =
                Authorities.keyed(secret.getData(), "tls").orElseThrow().normalized();
        String trusted = Authorities.text(secret.getData(), "ca.crt").orElseThrow();
        TlsFiles wanted = new TlsFiles(trusted, certificate, certificate, Optional.empty(), Optional.empty());
        return remember(cluster, Optional.of(stepToward(wanted, subject)), Optional.empty());
    }

    /** Records what the pods have loaded, for the next reconciliation. */
    public void observed(RedisCluster cluster, ObservedTrust trust) {
        observed.put(cluster.getMetadata().getUid(), trust);
    }

    /** Returns when the first certificate expires that a pod was last seen to present. */
    public Optional<Instant> firstExpiry(RedisCluster cluster) {
        return trustChange(cluster).observed().firstExpiry();
    }
}
