package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.AnnouncedHostnames;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Checks the Secret with a certificate from a user or from cert-manager. Pure. */
final class CertificateSecret {

    private CertificateSecret() {}

    /**
     * Returns what is wrong with the Secret, with the remedy; empty if nothing is.
     *
     * @param secret null if it does not exist
     * @param before what pods have
     */
    static Optional<String> problem(
            RedisCluster cluster, String name, Secret secret, Optional<TlsFiles> before, Instant now) {
        String namespace = cluster.getMetadata().getNamespace();
        boolean requested = name.equals(CertificateRequest.name(cluster));
        if (secret == null && requested) {
            return Optional.of("cert-manager has issued no certificate yet; see why: kubectl describe certificate "
                    + name + " -n " + namespace);
        }
        if (secret == null) {
            return Optional.of("there is no Secret " + name + " in namespace " + namespace
                    + "; create it with tls.crt, tls.key and ca.crt");
        }
        if (!UseConsent.isGiven(secret) && !(requested && CertificateRequest.made(secret))) {
            return Optional.of("the Secret " + name
                    + " has no opt-in label for this use; a user who can edit it can add the label: "
                    + UseConsent.command("secret", name, namespace));
        }
        List<String> missing = List.of("tls.crt", "tls.key", "ca.crt").stream()
                .filter(entry -> Authorities.text(secret.getData(), entry)
                        .filter(text -> !text.isBlank())
                        .isEmpty())
                .toList();
        if (!missing.isEmpty()) {
            return Optional.of("the Secret " + name + " has no " + String.join(" and no ", missing)
                    + (requested && missing.equals(List.of("ca.crt"))
                            ? "; store the issuer's root CA in another Secret, and set spec.tls.certManager.caSecretRef"
                            : "; add it"));
        }
        KeyedCertificate given = Authorities.keyed(secret.getData(), "tls").orElseThrow();
        String trusted = Authorities.text(secret.getData(), "ca.crt").orElseThrow();
        return GivenCertificate.problem(given, trusted, hosts(cluster), now)
                .or(() -> missingPodName(cluster, given))
                .or(() -> OpenSslRules.problem(given.certificate(), trusted, now)
                        .filter(problem -> !isTolerated(given, problem, before, now)))
                .map(what -> "in the Secret " + name + ", " + what);
    }

    private static Optional<String> missingPodName(RedisCluster cluster, KeyedCertificate given) {
        if (!AnnouncedHostnames.areRequested(cluster)) {
            return Optional.empty();
        }
        String domain = AnnouncedHostnames.domain(cluster);
        return IntStream.range(0, ClusterSpec.dataPods(cluster))
                .mapToObj(ordinal -> ClusterNames.primary(cluster) + "-" + ordinal + "." + domain)
                .filter(host -> !GivenCertificate.names(given.names(), host))
                .findFirst()
                .map(host -> "tls.crt is not valid for " + host + "; add the name *." + domain
                        + ", or remove spec.cluster.announceHostnames");
    }

    /** Versions before 0.3 checked less. A certificate that they put into use stays, and so do renewals with the same problem, with a warning in CertificatesValid. */
    private static boolean isTolerated(KeyedCertificate given, String problem, Optional<TlsFiles> before, Instant now) {
        return before.filter(files -> files.nodes().x509().equals(given.x509()))
                        .flatMap(files -> files.problem(now))
                        .isPresent()
                || before.flatMap(files -> OpenSslRules.problem(files.nodes().certificate(), files.trusted(), now))
                        .filter(problem::equals)
                        .isPresent();
    }

    /** By which Redtier's own library knows the nodes. */
    private static List<String> hosts(RedisCluster cluster) {
        String data = ClusterNames.host(cluster, ClusterNames.primary(cluster));
        return ClusterSpec.hasSentinels(cluster)
                ? List.of(data, ClusterNames.host(cluster, ClusterNames.sentinel(cluster)))
                : List.of(data);
    }
}
