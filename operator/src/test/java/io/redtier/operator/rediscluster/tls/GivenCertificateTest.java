package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redtier.crds.rediscluster.ClusterModeSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a person is told about a certificate that no node gets. */
class GivenCertificateTest {

    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
    private static final String HOST = "cache.shop.svc";
    private static final KeyedCertificate AUTHORITY = CertificateIssuer.authority("company", NOW);
    private static final KeyedCertificate GOOD = issue(AUTHORITY, HOST);

    private static KeyedCertificate issue(KeyedCertificate authority, String... names) {
        return CertificateIssuer.node(authority, "cache", List.of(names), NOW);
    }

    private static String problem(KeyedCertificate given, KeyedCertificate authority, Instant now) {
        return GivenCertificate.problem(given, authority.certificate(), List.of(HOST), now)
                .orElse("");
    }

    @Test
    void oneThatFitsIsTaken() {
        assertThat(problem(GOOD, AUTHORITY, NOW)).isEmpty();
        assertThat(problem(issue(AUTHORITY, "*.shop.svc"), AUTHORITY, NOW)).isEmpty();
        assertThat(problem(
                        new KeyedCertificate(GOOD.certificate() + AUTHORITY.certificate(), GOOD.key()), AUTHORITY, NOW))
                .as("with its authority after it")
                .isEmpty();
    }

    @Test
    void eachFaultIsNamedWithWhatToDo() {
        KeyedCertificate other = issue(AUTHORITY, HOST);
        assertThat(problem(new KeyedCertificate("hello", GOOD.key()), AUTHORITY, NOW))
                .isEqualTo("tls.crt is not a PEM certificate (-----BEGIN CERTIFICATE-----)");
        assertThat(problem(new KeyedCertificate(GOOD.certificate(), "hello"), AUTHORITY, NOW))
                .isEqualTo("tls.key is not an unencrypted PEM private key");
        assertThat(problem(new KeyedCertificate(GOOD.certificate(), other.key()), AUTHORITY, NOW))
                .isEqualTo("tls.key does not match tls.crt; use the key and the certificate from the same request");
        assertThat(problem(GOOD, AUTHORITY, NOW.plus(Duration.ofDays(91))))
                .isEqualTo("tls.crt expired at 2027-03-21T12:00:00Z; renew it");
        assertThat(problem(GOOD, AUTHORITY, NOW.minus(Duration.ofDays(1))))
                .isEqualTo("tls.crt is not valid before 2026-12-21T11:55:00Z");
        assertThat(problem(issue(AUTHORITY, "cache.other.svc"), AUTHORITY, NOW))
                .isEqualTo("tls.crt is not valid for cache.shop.svc; add the missing subject alternative names");
        assertThat(problem(GOOD, CertificateIssuer.authority("stranger", NOW), NOW))
                .isEqualTo(
                        "tls.crt is not signed by ca.crt; add the intermediate certificates to tls.crt, or use the correct ca.crt");
    }

    @Test
    void announcedHostNamesMustBeInTheCertificate() {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setCluster(new ClusterModeSpec());
        cluster.getSpec().getCluster().setAnnounceHostnames(true);

        assertThat(problemOfSecret(cluster, "shop.shop.svc"))
                .endsWith("add the name *.shop-nodes.shop.svc, or remove spec.cluster.announceHostnames");
        assertThat(problemOfSecret(cluster, "shop.shop.svc", "*.shop-nodes.shop.svc"))
                .isEmpty();
    }

    private static String problemOfSecret(RedisCluster cluster, String... names) {
        KeyedCertificate certificate = issue(AUTHORITY, names);
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .addToLabels("redtier.io/use", "allowed")
                .endMetadata()
                .withData(new TlsFiles(
                                AUTHORITY.certificate(), certificate, certificate, Optional.empty(), Optional.empty())
                        .nodeData())
                .build();
        return CertificateSecret.problem(cluster, "given", secret, Optional.empty(), NOW)
                .orElse("");
    }
}
