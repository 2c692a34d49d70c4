package io.redtier.operator.rediscluster.tls;

import io.redtier.operator.PureCache;
import io.redtier.runtime.document.PemCertificates;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.io.pem.PemObject;

/**
 * A certificate with its private key, both in PEM as in a Secret of the type {@code kubernetes.io/tls}. Immutable.
 *
 * @param certificate with those of its issuers after it
 */
public record KeyedCertificate(String certificate, String key) {

    private static final Function<String, X509Certificate> CERTIFICATES =
            PureCache.of(String::length, KeyedCertificate::parse);
    private static final Function<String, PrivateKey> KEYS = PureCache.of(String::length, KeyedCertificate::parseKey);

    /**
     * The certificate itself.
     *
     * @throws IllegalArgumentException if it is none
     */
    X509Certificate x509() {
        return read(certificate);
    }

    /**
     * The first of some certificates in PEM.
     *
     * @throws IllegalArgumentException if there is none
     */
    static X509Certificate read(String pem) {
        return CERTIFICATES.apply(pem);
    }

    private static X509Certificate parse(String pem) {
        try {
            return PemCertificates.parse(pem).stream().findFirst().orElseThrow(CertificateException::new);
        } catch (CertificateException e) {
            if (String.valueOf(e.getMessage()).contains("Empty issuer DN")) {
                throw new IllegalArgumentException(
                        "a certificate without an issuer name, which Java clients reject; issue it with a common name,"
                                + " or with a SelfSigned issuer of cert-manager, set spec.tls.certManager.commonName",
                        e);
            }
            throw new IllegalArgumentException("not a PEM certificate (-----BEGIN CERTIFICATE-----)", e);
        }
    }

    /** @throws IllegalArgumentException if it is none, or is protected by a password */
    PrivateKey privateKey() {
        return KEYS.apply(key);
    }

    private static PrivateKey parseKey(String key) {
        try (PEMParser parser = new PEMParser(new StringReader(key))) {
            Object found = parser.readObject();
            while (found != null && !(found instanceof PEMKeyPair) && !(found instanceof PrivateKeyInfo)) {
                found = parser.readObject(); // curve parameters may come first
            }
            if (found == null) {
                throw new IllegalArgumentException("not an unencrypted PEM private key");
            }
            PrivateKeyInfo info = found instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) found;
            return new JcaPEMKeyConverter().getPrivateKey(info);
        } catch (IOException e) {
            throw new IllegalArgumentException("not a PEM private key", e);
        }
    }

    /** Returns the same with the key in PKCS#8, the one format that every consumer reads, and with a final line break. */
    KeyedCertificate normalized() {
        return new KeyedCertificate(
                certificate.endsWith("\n") ? certificate : certificate + "\n",
                Pem.write(new PemObject("PRIVATE KEY", privateKey().getEncoded())));
    }

    boolean isSignedBy(KeyedCertificate authority) {
        try {
            x509().verify(authority.x509().getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** When it ends. */
    Instant notAfter() {
        return x509().getNotAfter().toInstant();
    }

    /** The hosts and addresses that it names. */
    Set<String> names() {
        return names(x509());
    }

    static Set<String> names(X509Certificate certificate) {
        Set<String> names = new TreeSet<>();
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            if (all != null) {
                all.forEach(name -> names.add(String.valueOf(name.get(1))));
            }
        } catch (CertificateException e) {
            throw new IllegalArgumentException("the certificate's subject alternative names cannot be read", e);
        }
        return names;
    }

    @Override
    public String toString() {
        return "KeyedCertificate"; // never the key
    }
}
