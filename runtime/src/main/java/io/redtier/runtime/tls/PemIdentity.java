package io.redtier.runtime.tls;

import io.redtier.runtime.document.PemCertificates;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/**
 * A certificate and its private key, as the operator puts them into Secrets. Immutable.
 *
 * @param chain the certificate, and those of its issuers
 */
record PemIdentity(Collection<? extends Certificate> chain, PrivateKey key) {

    private static final Pattern KEY =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([^-]*)-----END \\1PRIVATE KEY-----");

    private static final Pattern CURVE =
            Pattern.compile("-----BEGIN EC PARAMETERS-----[^-]*-----END EC PARAMETERS-----\\s*");

    /** Reads the certificates and the key from one PEM text. */
    static PemIdentity read(String pem) throws GeneralSecurityException {
        Matcher key = KEY.matcher(pem);
        if (!key.find()) {
            throw new GeneralSecurityException("tls.key contains no private key (-----BEGIN PRIVATE KEY-----);"
                    + " use an unencrypted key in PKCS#8, PKCS#1 or SEC 1");
        }
        byte[] encoded = decode(key.group(2));
        boolean isPkcs8 = key.group(1).isEmpty();
        String certificates = CURVE.matcher(key.replaceAll("")).replaceAll("");
        Collection<? extends Certificate> chain = PemCertificates.parse(certificates);
        if (chain.isEmpty()) {
            throw new GeneralSecurityException("tls.crt contains no certificate");
        }
        // The same algorithm as the public key's, which the certificate tells.
        PublicKey publicKey = chain.iterator().next().getPublicKey();
        return new PemIdentity(
                chain,
                KeyFactory.getInstance(publicKey.getAlgorithm())
                        .generatePrivate(new PKCS8EncodedKeySpec(isPkcs8 ? encoded : Pkcs8.wrap(encoded, publicKey))));
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException(
                    "the private key in tls.key is not valid Base64; copy the complete key again", e);
        }
    }

    KeyManager[] keyManagers() throws GeneralSecurityException, IOException {
        char[] none = new char[0];
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("client", key, none, chain.toArray(Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, none);
        return keys.getKeyManagers();
    }

    @Override
    public String toString() {
        return "PemIdentity"; // never the key
    }
}
