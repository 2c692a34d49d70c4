package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.Specs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** All pods trust a CA before a certificate of it is used, and the old CA goes last. */
class TrustChangeTest {

    private static final Instant START = Instant.parse("2026-12-21T12:00:00Z");
    private static final Duration NOTICE = Duration.ofMinutes(2);
    private static final KeyedCertificate OLD_CA = CertificateIssuer.authority("company", START);
    /** With the same name, so that only the key tells them apart. */
    private static final KeyedCertificate NEW_CA = CertificateIssuer.authority("company", START);

    private static final TlsFiles OLD = issuedBy(OLD_CA, OLD_CA.certificate());
    private static final TlsFiles NEW = issuedBy(NEW_CA, NEW_CA.certificate());

    private static TlsFiles issuedBy(KeyedCertificate ca, String trusted) {
        KeyedCertificate certificate = CertificateIssuer.node(ca, "shop", List.of("shop.shop.svc"), START);
        return new TlsFiles(trusted, certificate, certificate, Optional.empty(), Optional.empty());
    }

    /** One reconciliation of an operator that knows nothing but the Secrets and what the pods have loaded. */
    private static TlsFiles next(TlsFiles stored, TlsFiles wanted, boolean trusted, boolean presented, Duration later) {
        TlsFiles before = TlsFiles.read(stored.nodeData(), stored.sentinelData(), Map.of())
                .orElseThrow();
        return new TrustChange(
                        ObservedTrust.of(before, trusted, presented, Optional.empty()), START.plus(later), NOTICE)
                .next(before, wanted, () -> before);
    }

    @Test
    void eachStepWaitsForWhatThePodsHaveLoaded() {
        TlsFiles both = next(OLD, NEW, true, true, Duration.ZERO);
        assertThat(both.nodes()).isEqualTo(OLD.nodes());
        assertThat(both.trusted()).isEqualTo(OLD_CA.certificate() + NEW_CA.certificate());
        assertThat(both.awaitsTrust()).isTrue();
        assertThat(next(both, NEW, true, true, NOTICE.minusSeconds(1)))
                .as("clients may lack it")
                .isEqualTo(both);
        assertThat(next(both, NEW, false, true, Duration.ofDays(6)))
                .as("a pod lacks it")
                .isEqualTo(both);

        TlsFiles switched = next(both, NEW, true, true, Duration.ofDays(6));
        assertThat(switched.nodes()).isEqualTo(NEW.nodes());
        assertThat(switched.trustId()).isEqualTo(both.trustId());
        assertThat(next(switched, NEW, true, true, Duration.ofDays(6).plusMinutes(59)))
                .isEqualTo(switched);
        assertThat(next(switched, NEW, true, false, Duration.ofDays(9)))
                .as("a pod has the old certificate")
                .isEqualTo(switched);

        TlsFiles done = next(switched, NEW, true, true, Duration.ofDays(9));
        assertThat(done.trusted()).isEqualTo(NEW_CA.certificate());
        assertThat(done.trustId()).as("sentinels forget the old CA").isPresent().isNotEqualTo(switched.trustId());
    }

    @Test
    void anObservationOfAnEarlierBundleDoesNotCount() {
        TlsFiles both = next(OLD, NEW, true, true, Duration.ZERO);
        KeyedCertificate thirdCa = CertificateIssuer.authority("third", START);
        TlsFiles third = issuedBy(thirdCa, thirdCa.certificate());
        TlsFiles all = next(both, third, true, true, NOTICE);

        TrustChange stale =
                new TrustChange(ObservedTrust.of(both, true, true, Optional.empty()), START.plusSeconds(3600), NOTICE);

        assertThat(stale.next(all, third, () -> all).nodes()).isEqualTo(OLD.nodes());
    }

    @Test
    void aCaThatIsOnlyInTheSecretIsNotAssumedToBeLoaded() {
        String bundle = OLD_CA.certificate() + NEW_CA.certificate();
        TlsFiles before = issuedBy(OLD_CA, bundle);

        TlsFiles held = next(before, issuedBy(NEW_CA, bundle), true, true, Duration.ofDays(1));

        assertThat(held.nodes()).isEqualTo(before.nodes());
        assertThat(held.trustId()).isPresent();
    }

    @Test
    void aRenewalByTheSameCaAndAnExpiredCertificateDoNotWait() {
        TlsFiles renewed = issuedBy(OLD_CA, OLD_CA.certificate());

        assertThat(next(OLD, renewed, false, false, Duration.ZERO)).isEqualTo(renewed);
        assertThat(next(OLD, NEW, false, false, Duration.ofDays(91)).nodes()).isEqualTo(NEW.nodes());
    }

    @Test
    void secretsOfAnEarlierVersionStayAsTheyAre() {
        TlsFiles after = next(OLD, OLD, false, false, Duration.ofDays(1));

        assertThat(after.nodeData())
                .containsOnlyKeys("tls.crt", "tls.key", "ca.crt")
                .isEqualTo(OLD.nodeData());
        assertThat(after.trustId()).isEmpty();
    }

    @Test
    void theConditionNamesThePreviousCaUntilNoPodTrustsIt() {
        TlsFiles switched = next(next(OLD, NEW, true, true, Duration.ZERO), NEW, true, true, NOTICE);
        TlsFiles done = next(switched, NEW, true, true, Duration.ofHours(2));

        assertThat(message(switched)).endsWith("the previous CA is still trusted, at least until 2026-12-21T13:02:00Z");
        assertThat(message(done, "shop-sentinel-0")).endsWith("may still be trusted by shop-sentinel-0");
        assertThat(message(done)).contains("is valid").doesNotContain("previous");
    }

    @Test
    void theConditionNamesThePreviousCaOfTheOperator() {
        Authorities renewed = new Authorities(NEW_CA, Optional.empty(), Optional.of(OLD_CA.certificate()), "1");
        TlsFiles files = issuedBy(NEW_CA, renewed.trusted()).withIssuer(Optional.of(renewed), Optional.empty());

        assertThat(message(next(files, files, true, true, NOTICE))).contains("the previous CA is still trusted");
    }

    private static String message(TlsFiles files, String... distrusting) {
        return CertificateCondition.of(Specs.encrypted(), files, List.of(), List.of(distrusting), START)
                .message();
    }
}
