package io.redtier.runtime.document;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Parses certificates in PEM. Pure. */
@ApiStatus.Internal
public final class PemCertificates {
    private PemCertificates() {}

    /** Returns the certificates of a text in their order, and none for an empty text. */
    public static List<X509Certificate> parse(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }
}
