package io.redtier.operator.rediscluster.tls;

import io.redtier.operator.PureCache;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Checks a certificate that a person or another program gives, before any node gets it. Pure. */
final class GivenCertificate {

    /** Purposes of certificates, as RFC 5280 numbers them. */
    private static final String CLIENTS = "1.3.6.1.5.5.7.3.2";

    private static final String ANY = "2.5.29.37.0";

    private static final Function<KeyedCertificate, Boolean> FITS = PureCache.of(
            given -> given.certificate().length() + given.key().length(),
            given -> fits(given.privateKey(), given.x509()));

    private GivenCertificate() {}

    /**
     * What is wrong with it and what to do, as the end of a sentence; empty when nothing is.
     *
     * @param authorities trusted certificates, in PEM
     * @param hosts that it must name
     */
    static Optional<String> problem(KeyedCertificate given, String authorities, Collection<String> hosts, Instant now) {
        X509Certificate certificate;
        List<X509Certificate> chain;
        Set<TrustAnchor> anchors = new HashSet<>();
        try {
            certificate = given.x509();
        } catch (IllegalArgumentException e) {
            return Optional.of("tls.crt is " + e.getMessage());
        }
        try {
            given.privateKey();
        } catch (IllegalArgumentException e) {
            return Optional.of("tls.key is " + e.getMessage());
        }
        try {
            chain = Pem.certificates(given.certificate());
            Pem.certificates(authorities).forEach(authority -> anchors.add(new TrustAnchor(authority, null)));
        } catch (IllegalArgumentException e) {
            return Optional.of("ca.crt or tls.crt contains data other than PEM certificates");
        }
        if (!FITS.apply(given)) {
            return Optional.of("tls.key does not match tls.crt; use the key and the certificate from the same request");
        }
        if (!showsClients(certificate)) {
            return Optional.of("tls.crt is valid only for servers, but Redis nodes also present "
                    + "it as clients; add the usage client auth");
        }
        if (given.notAfter().isBefore(now)) {
            return Optional.of("tls.crt expired at " + given.notAfter() + "; renew it");
        }
        if (certificate.getNotBefore().toInstant().isAfter(now)) {
            return Optional.of(
                    "tls.crt is not valid before " + certificate.getNotBefore().toInstant());
        }
        List<String> missing =
                hosts.stream().filter(host -> !names(given.names(), host)).toList();
        if (!missing.isEmpty()) {
            return Optional.of("tls.crt is not valid for " + String.join(" and ", missing)
                    + "; add the missing subject alternative names");
        }
        return isTrusted(chain, anchors, now)
                ? Optional.empty()
                : Optional.of("tls.crt is not signed by ca.crt; add the intermediate "
                        + "certificates to tls.crt, or use the correct ca.crt");
    }

    private static boolean showsClients(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(CLIENTS) || usages.contains(ANY);
        } catch (CertificateParsingException e) {
            return false;
        }
    }

    static boolean names(Set<String> names, String host) {
        return names.contains(host) || host.indexOf('.') > 0 && names.contains("*" + host.substring(host.indexOf('.')));
    }

    static boolean fits(PrivateKey key, X509Certificate certificate) {
        try {
            String algorithm = "EC".equals(key.getAlgorithm()) || "ECDSA".equals(key.getAlgorithm())
                    ? "SHA256withECDSA"
                    : "Ed25519".equals(key.getAlgorithm()) || "EdDSA".equals(key.getAlgorithm())
                            ? "EdDSA"
                            : "SHA256withRSA";
            byte[] text = "any".getBytes(StandardCharsets.UTF_8);
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(text);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(text);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false; // a key of another kind
        }
    }

    private static boolean isTrusted(List<X509Certificate> chain, Set<TrustAnchor> anchors, Instant now) {
        try {
            // An authority may stand at the end of the chain as well, and one that signs itself has no path.
            List<X509Certificate> path = chain.stream()
                    .filter(certificate -> anchors.stream()
                            .noneMatch(anchor -> anchor.getTrustedCert().equals(certificate)))
                    .toList();
            if (path.isEmpty()) {
                return !chain.isEmpty();
            }
            PKIXParameters parameters = new PKIXParameters(anchors);
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(now));
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
            return true;
        } catch (CertPathValidatorException e) {
            return false;
        } catch (GeneralSecurityException e) {
            return false; // no authority at all
        }
    }
}
