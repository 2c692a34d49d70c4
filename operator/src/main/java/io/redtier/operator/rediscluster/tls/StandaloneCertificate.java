package io.redtier.operator.rediscluster.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * A server certificate with a CA that has signed nothing else, and whose key was discarded. Immutable.
 *
 * @param ca the CA certificate in PEM
 */
public record StandaloneCertificate(KeyedCertificate server, String ca) {

    /** Returns a new certificate for a host, valid for 90 days. */
    public static StandaloneCertificate issue(String host, Instant now) {
        KeyedCertificate ca = CertificateIssuer.authority("redtier-ca-" + now.getEpochSecond(), now);
        return new StandaloneCertificate(CertificateIssuer.node(ca, "redtier", List.of(host), now), ca.certificate());
    }

    /** Returns whether all parts are readable and belong together, and the certificate names the host and has not expired. */
    public boolean isUsableFor(String host, Instant now) {
        try {
            X509Certificate certificate = server.x509();
            return server.names().contains(host)
                    && now.isBefore(notAfter())
                    && Pem.isSigned(certificate, KeyedCertificate.read(ca))
                    && GivenCertificate.fits(server.privateKey(), certificate);
        } catch (IllegalArgumentException | IllegalStateException e) {
            return false;
        }
    }

    /** Returns when the certificate was issued. */
    public Instant issuedAt() {
        return server.x509().getNotBefore().toInstant().plus(CertificateIssuer.CLOCK_SKEW);
    }

    /** Returns when the certificate expires. */
    public Instant notAfter() {
        return server.notAfter();
    }
}
