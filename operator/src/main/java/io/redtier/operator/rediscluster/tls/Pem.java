package io.redtier.operator.rediscluster.tls;

import io.redtier.operator.PureCache;
import io.redtier.runtime.document.PemCertificates;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Function;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;

/** Reads and writes certificates and keys in PEM. Pure. */
final class Pem {

    /** A parsed certificate also remembers the last verification of its signature. */
    private static final Function<String, List<X509Certificate>> CERTIFICATES =
            PureCache.of(String::length, Pem::parse);

    private Pem() {}

    /**
     * Returns all certificates of a text, in order.
     *
     * @throws IllegalArgumentException if the text holds something else
     */
    static List<X509Certificate> certificates(String pem) {
        return CERTIFICATES.apply(pem);
    }

    private static List<X509Certificate> parse(String pem) {
        try {
            return PemCertificates.parse(pem);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("not a list of PEM certificates", e);
        }
    }

    /** Returns a certificate, a key or a generator of BouncyCastle in PEM. */
    static String write(Object object) {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Returns whether the key of {@code issuer} has signed {@code certificate}. */
    static boolean isSigned(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}
