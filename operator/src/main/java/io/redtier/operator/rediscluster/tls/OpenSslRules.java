package io.redtier.operator.rediscluster.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.Extension;

/** The checks that OpenSSL, and therefore Redis, makes of a certificate in addition to those of Java. Pure. */
final class OpenSslRules {

    private static final List<String> SERVER_AND_CLIENT_AUTH = List.of("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_AGREEMENT = 4;
    private static final int KEY_CERT_SIGN = 5;
    private static final int MIN_RSA_BITS = 2048;

    private OpenSslRules() {}

    /**
     * Returns why nodes would reject the certificate, with the remedy; empty if they accept it.
     *
     * @param certificate the content of tls.crt
     * @param authorities the content of ca.crt
     */
    static Optional<String> problem(String certificate, String authorities, Instant now) {
        List<X509Certificate> trusted = Pem.certificates(authorities);
        List<X509Certificate> chain = chain(Pem.certificates(certificate), trusted, now);
        X509Certificate top = chain.get(chain.size() - 1);
        if (!Pem.isSigned(top, top) || !trusted.contains(top)) {
            return Optional.of("ca.crt lacks the root CA " + top.getIssuerX500Principal()
                    + ", and Redis does not trust an intermediate CA alone; add the root to ca.crt, or with"
                    + " cert-manager, store it in another Secret and set spec.tls.certManager.caSecretRef");
        }
        return chain.stream()
                .flatMap(link -> problem(link, link.equals(chain.get(0)), link.equals(top), now).stream())
                .findFirst();
    }

    /** Returns the certificate and its issuers as far as they are known. As in OpenSSL, trusted and valid issuers come first. */
    static List<X509Certificate> chain(List<X509Certificate> presented, List<X509Certificate> trusted, Instant now) {
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = Optional.of(presented.get(0));
        while (next.isPresent()) {
            X509Certificate link = next.get();
            chain.add(link);
            next = Stream.concat(trusted.stream(), presented.stream())
                    .filter(issuer ->
                            !Pem.isSigned(link, link) && !chain.contains(issuer) && Pem.isSigned(link, issuer))
                    .min(Comparator.comparing(issuer -> hasExpired(issuer, now)));
        }
        return chain;
    }

    private static Optional<String> problem(X509Certificate link, boolean leaf, boolean root, Instant now) {
        String name = leaf ? "tls.crt" : "the CA " + link.getSubjectX500Principal();
        if (!leaf && hasExpired(link, now)) {
            return Optional.of(name + " expired at " + link.getNotAfter().toInstant() + "; use a valid CA");
        }
        if (!leaf && !isCa(link)) {
            return Optional.of(
                    name + " may not sign certificates; issue it with CA:TRUE and the key usage keyCertSign");
        }
        if (!allowsServerAndClient(link)) {
            return Optional.of(name + " lacks an extended key usage; issue it with both server auth and client auth");
        }
        boolean[] usage = link.getKeyUsage();
        if (leaf && usage != null && !usage[DIGITAL_SIGNATURE] && !usage[KEY_AGREEMENT]) {
            return Optional.of(name + " lacks a key usage; issue it with digital signature");
        }
        if (link.getPublicKey() instanceof RSAPublicKey key && key.getModulus().bitLength() < MIN_RSA_BITS) {
            return Optional.of(name + " has a weak RSA key; use at least " + MIN_RSA_BITS + " bits");
        }
        return !root && link.getSigAlgName().matches("(MD\\d|SHA1)with.*")
                ? Optional.of(name + " is signed with " + link.getSigAlgName() + "; sign it with SHA-256")
                : Optional.empty();
    }

    private static boolean hasExpired(X509Certificate certificate, Instant now) {
        return certificate.getNotAfter().toInstant().isBefore(now);
    }

    private static boolean isCa(X509Certificate certificate) {
        boolean[] usage = certificate.getKeyUsage();
        if (usage != null && !usage[KEY_CERT_SIGN]) {
            return false;
        }
        boolean constrained = certificate.getExtensionValue(Extension.basicConstraints.getId()) != null;
        return constrained ? certificate.getBasicConstraints() >= 0 : usage != null || certificate.getVersion() == 1;
    }

    private static boolean allowsServerAndClient(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.containsAll(SERVER_AND_CLIENT_AUTH);
        } catch (CertificateParsingException e) {
            return false;
        }
    }
}
