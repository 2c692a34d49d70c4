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
import io.redtier.operator.rediscluster.model.ExternalHost;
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
 * The certificates of RedisClusters: makes them and renews them in time, or takes those that are given. Pods get copies
 * of what was found right, so that a bad one does no harm. Thread-safe.
 */
@ApplicationScoped
public class Certificates {

    /** On a RedisCluster: any text that was not there before makes the operator replace the authority. */
    public static final String RENEW_AUTHORITY = "redtier.io/renew-authority";

    private static final String FILES = "redtier.tls-files";
    private static final String CLIENTS = "redtier.tls-clients";

    private final ReferencedSecrets secrets;
    private final Clock clock;
    private final Duration notice;
    private final CertManagerCleanup cleanup;
    private final CertManagerRequests requests;
    private final ClusterDomain domain;
    /** What was made last, by the UID of the RedisCluster: its Secrets may not be seen yet. */
    private final Slot<TlsFiles> made;
    /** What the pods were last seen to have loaded, by the same. */
    private final Slot<ObservedTrust> observed;

    public Certificates(ClusterMemory memory, ReferencedSecrets secrets, Clock clock, OperatorConfig config) {
        this.observed = memory.slot();
        this.requests = new CertManagerRequests(memory, config);
        this.made = memory.slot();
        this.cleanup = new CertManagerCleanup(memory, secrets, clock);
        this.secrets = secrets;
        this.clock = clock;
        this.notice = config.rediscluster().fileRefresh();
        this.domain = ClusterDomain.of(config.clusterDomain());
    }

    /**
     * Finds out which certificates the pods are to have, and keeps them for the rest of this reconciliation.
     *
     * @param acts whether this operator may change anything
     * @return what is wrong with those that are given; empty when nothing is
     */
    public Optional<BlockingError> prepare(RedisCluster cluster, boolean acts, Context<RedisCluster> context) {
        Optional<TlsFiles> before = present(cluster, context);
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
            keep(
                    cluster,
                    before.filter(files -> TlsPods.needCertificates(context))
                            .map(files -> files.isIssuedByOperator()
                                    ? towards(own(cluster, before, context), cluster, before, context)
                                    : files),
                    context);
            return Optional.empty();
        }
        if (spec.get().getCertManager() != null) {
            return (acts ? request(cluster, before, context) : Optional.<String>empty())
                    .map(problem -> refuse(cluster, before, "spec.tls.certManager: " + problem, context))
                    .or(() ->
                            given(cluster, "spec.tls.certManager", CertificateRequest.name(cluster), before, context));
        }
        if (spec.get().getSecretRef() != null) {
            String name = spec.get().getSecretRef().getName();
            return given(cluster, "spec.tls.secretRef", name, before, context);
        }
        keep(cluster, Optional.of(towards(own(cluster, before, context), cluster, before, context)), context);
        return Optional.empty();
    }

    /** Returns the next safe step from what pods have to {@code wanted}. */
    private TlsFiles towards(
            TlsFiles wanted, RedisCluster cluster, Optional<TlsFiles> before, Context<RedisCluster> context) {
        return before.map(files -> trustChange(cluster)
                        .next(
                                files,
                                wanted,
                                // The operator's CA keeps renewing, and naming new pods, until it is replaced.
                                () -> wanted.authorities().isEmpty() && files.isIssuedByOperator()
                                        ? own(cluster, before, context)
                                        : files.withIssuer(
                                                wanted.authorities().or(files::authorities), files.client())))
                .orElse(wanted);
    }

    private TrustChange trustChange(RedisCluster cluster) {
        return new TrustChange(
                observed.getOrDefault(cluster.getMetadata().getUid(), ObservedTrust.NOTHING), clock.instant(), notice);
    }

    /**
     * Asks cert-manager for a certificate, again when a pod has another address.
     *
     * @return why that is not possible; empty when it is
     */
    private Optional<String> request(RedisCluster cluster, Optional<TlsFiles> before, Context<RedisCluster> context) {
        Set<String> issued = before.filter(files -> ClusterSpec.hasSentinels(cluster) && !files.isIssuedByOperator())
                .map(files -> files.sentinels().names())
                .orElse(Set.of());
        return requests.apply(
                cluster,
                CertificateNames.requested(
                        names(cluster, addresses(cluster, context)), ExternalHost.of(cluster, context), domain, issued),
                context.getClient());
    }

    /** The previous certificates stay. */
    private BlockingError refuse(
            RedisCluster cluster, Optional<TlsFiles> before, String message, Context<RedisCluster> context) {
        secrets.forget(cluster);
        keep(cluster, before, context);
        return new BlockingError(ConfigurationApplied.CERTIFICATE_REFUSED, message);
    }

    private void keep(RedisCluster cluster, Optional<TlsFiles> files, Context<RedisCluster> context) {
        String uid = cluster.getMetadata().getUid();
        files.ifPresentOrElse(
                found -> {
                    made.put(uid, found);
                    context.managedWorkflowAndDependentResourceContext().put(FILES, found);
                    context.managedWorkflowAndDependentResourceContext()
                            .put(
                                    CLIENTS,
                                    found.clientAuthentication(
                                            ClusterSpec.clientCertificates(cluster), clock.instant(), notice));
                },
                () -> made.remove(uid));
    }

    /** What {@link #prepare} has found; empty when no pod needs a certificate. */
    public static Optional<TlsFiles> files(Context<RedisCluster> context) {
        return context.managedWorkflowAndDependentResourceContext().get(FILES, TlsFiles.class);
    }

    /** Whether nodes are to ask for certificates of clients now: no, optional or yes. */
    public static String clientAuthentication(Context<RedisCluster> context) {
        return context.managedWorkflowAndDependentResourceContext()
                .get(CLIENTS, String.class)
                .orElse("no");
    }

    /** Returns whether the certificates that pods have mounted can be restored, or replaced with trusted ones. */
    public boolean areRecoverable(RedisCluster cluster, Context<RedisCluster> context) {
        return present(cluster, context).isPresent() || StoredCertificates.canBeReissued(cluster, context);
    }

    /** Drops the remembered certificates. */
    public void forget(RedisCluster cluster) {
        made.remove(cluster.getMetadata().getUid());
    }

    private Optional<TlsFiles> present(RedisCluster cluster, Context<RedisCluster> context) {
        return StoredCertificates.read(
                cluster, Optional.ofNullable(made.get(cluster.getMetadata().getUid())), context);
    }

    private TlsFiles own(RedisCluster cluster, Optional<TlsFiles> before, Context<RedisCluster> context) {
        Instant now = clock.instant();
        String name = cluster.getMetadata().getName();
        String asked = Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(RENEW_AUTHORITY))
                .orElse("");
        // Clients trust it, also where somebody has deleted the certificates that it signed.
        Optional<Authorities> present =
                before.flatMap(TlsFiles::authorities).or(() -> StoredCertificates.authorities(cluster, context));
        Authorities authorities = Authorities.current(
                present,
                name,
                asked,
                now,
                notice,
                before.map(trustChange(cluster)::mayUseNewCa).orElse(true));
        return new TlsFiles(
                authorities.trusted(),
                current(
                        before.map(TlsFiles::nodes),
                        authorities,
                        name,
                        names(cluster, addresses(cluster, context)),
                        now),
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

    /** Of the pods, and the one by which clients outside get in: the gateway shows the certificate of the nodes. */
    private static List<String> addresses(RedisCluster cluster, Context<RedisCluster> context) {
        Stream<String> pods = context.getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .map(pod -> pod.getStatus() == null ? null : pod.getStatus().getPodIP())
                .filter(address -> address != null && !address.isEmpty());
        return Stream.concat(pods, ExternalHost.of(cluster, context).stream()).toList();
    }

    /** The certificate that there is, unless it lacks a name, ends soon or was signed by an earlier authority. */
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

    private Optional<BlockingError> given(
            RedisCluster cluster, String field, String name, Optional<TlsFiles> before, Context<RedisCluster> context) {
        Optional<RootCaSecret> root = RootCaSecret.of(cluster, other -> secrets.get(cluster, other));
        Optional<String> ofRoot = root.flatMap(RootCaSecret::problem);
        Secret found = secrets.get(cluster, name);
        Secret secret = found != null && root.isPresent() && ofRoot.isEmpty()
                ? root.get().addTo(found)
                : found;
        Optional<String> problem =
                ofRoot.or(() -> CertificateSecret.problem(cluster, name, secret, before, clock.instant()));
        if (problem.isPresent()) {
            return Optional.of(refuse(cluster, before, field + ": " + problem.get(), context));
        }
        KeyedCertificate certificate =
                Authorities.keyed(secret.getData(), "tls").orElseThrow().normalized();
        String trusted = Authorities.text(secret.getData(), "ca.crt").orElseThrow();
        TlsFiles wanted = new TlsFiles(trusted, certificate, certificate, Optional.empty(), Optional.empty());
        keep(cluster, Optional.of(towards(wanted, cluster, before, context)), context);
        return Optional.empty();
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
