package io.redtier.operator.webhook;

import io.redtier.operator.SecretData;
import io.redtier.operator.rediscluster.tls.KeyedCertificate;
import io.redtier.operator.rediscluster.tls.StandaloneCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The certificates of the webhook, as their Secret holds them. A renewal takes three steps, so that no call fails: API
 * servers trust both CAs, then all pods present the new certificate, then the old CA is removed. Immutable.
 *
 * @param previous present during a renewal
 */
record CertificateRotation(StandaloneCertificate current, Optional<StandaloneCertificate> previous) {

    static final Duration RENEW_BEFORE = Duration.ofDays(30);

    /** Time for every API server to load the new CA. */
    static final Duration PRESENT_AFTER = Duration.ofMinutes(1);

    /** Time for every operator pod to load the new certificate. */
    static final Duration DISTRUST_AFTER = Duration.ofMinutes(10);

    private static final String PREVIOUS = "previous-";

    /**
     * Returns what the Secret should hold now. Issues a certificate if the Secret has no usable one, or if renewal is due.
     *
     * @param data of the Secret
     * @param presented the certificate of this pod, which stays trusted for a while if the Secret was deleted
     */
    static CertificateRotation next(
            Map<String, String> data, Optional<StandaloneCertificate> presented, String host, Instant now) {
        Optional<StandaloneCertificate> stored = read(data, "").filter(found -> found.isUsableFor(host, now));
        if (stored.isEmpty() || now.isAfter(stored.get().notAfter().minus(RENEW_BEFORE))) {
            return new CertificateRotation(
                    StandaloneCertificate.issue(host, now),
                    stored.or(() -> presented).filter(found -> found.isUsableFor(host, now)));
        }
        boolean renewing = now.isBefore(stored.get().issuedAt().plus(DISTRUST_AFTER));
        return new CertificateRotation(
                stored.get(), read(data, PREVIOUS).filter(found -> renewing && found.isUsableFor(host, now)));
    }

    /**
     * Starts a renewal again if its certificate is due to be presented, but API servers still trust only the previous one.
     *
     * @param trusted whether the webhook configuration has the CA of a certificate
     */
    static Optional<CertificateRotation> restartIfStalled(
            Map<String, String> data, Predicate<StandaloneCertificate> trusted, String host, Instant now) {
        return read(data, "")
                .filter(stored -> !trusted.test(stored) && stored.isUsableFor(host, now))
                .filter(stored -> !now.isBefore(stored.issuedAt().plus(PRESENT_AFTER)))
                .flatMap(stalled -> read(data, PREVIOUS))
                .filter(previous -> trusted.test(previous) && previous.isUsableFor(host, now))
                .map(previous ->
                        new CertificateRotation(StandaloneCertificate.issue(host, now), Optional.of(previous)));
    }

    /** Returns the certificate that pods present. */
    StandaloneCertificate presented(Instant now) {
        return previous.filter(any -> now.isBefore(current.issuedAt().plus(PRESENT_AFTER)))
                .orElse(current);
    }

    /** Returns the {@code caBundle} of the webhook configuration. */
    String caBundle() {
        return SecretData.encode(
                current.ca() + previous.map(StandaloneCertificate::ca).orElse(""));
    }

    /** Returns the data of the Secret. */
    Map<String, String> data() {
        Map<String, String> data = new TreeMap<>();
        write(data, "", current);
        previous.ifPresent(certificate -> write(data, PREVIOUS, certificate));
        return data;
    }

    private static void write(Map<String, String> data, String prefix, StandaloneCertificate certificate) {
        data.put(prefix + "ca.crt", SecretData.encode(certificate.ca()));
        data.put(prefix + "tls.crt", SecretData.encode(certificate.server().certificate()));
        data.put(prefix + "tls.key", SecretData.encode(certificate.server().key()));
    }

    private static Optional<StandaloneCertificate> read(Map<String, String> data, String prefix) {
        return Optional.ofNullable(data.get(prefix + "tls.crt"))
                .map(certificate -> new StandaloneCertificate(
                        new KeyedCertificate(
                                SecretData.decode(certificate),
                                SecretData.decode(data.getOrDefault(prefix + "tls.key", ""))),
                        SecretData.decode(data.getOrDefault(prefix + "ca.crt", ""))));
    }
}
