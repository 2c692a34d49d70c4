package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.network.ClusterDomain;
import io.redtier.operator.rediscluster.Specs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificateNamesTest {

    @Test
    void aCertificateNamesWhatItWasMadeForSoThatItIsNotMadeAnewForever() {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        Set<String> names = CertificateNames.of(
                Specs.sentinel(), List.of("10.0.0.1", "fd00::3", "redis.example.com"), ClusterDomain.DEFAULT);

        KeyedCertificate certificate =
                CertificateIssuer.node(CertificateIssuer.authority("shop", now), "shop", names, now);

        assertThat(certificate.names()).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void anotherDomainLeavesTheRequestForSentinelsUnchangedUntilAnAddressChanges() {
        List<String> issued = requested("10.0.0.1", "cluster.local", List.of());

        assertThat(requested("10.0.0.1", "example.internal", issued)).isEqualTo(issued);
        assertThat(requested("10.0.0.2", "example.internal", issued))
                .contains("shop.shop.svc.example.internal")
                .doesNotContain("shop.shop.svc.cluster.local");
    }

    private static List<String> requested(String podAddress, String domainName, List<String> issued) {
        ClusterDomain domain = new ClusterDomain(domainName);
        return CertificateNames.requested(
                CertificateNames.of(Specs.sentinel(), List.of(podAddress), domain),
                Optional.empty(),
                domain,
                Set.copyOf(issued));
    }
}
