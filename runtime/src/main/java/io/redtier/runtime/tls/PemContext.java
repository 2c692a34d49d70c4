package io.redtier.runtime.tls;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.document.PemCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** TLS by certificates in PEM, as Secrets have them. Thread-safe. */
public final class PemContext {

    /**
     * A key store costs more to build than a connection. Contexts are not shared, because a resumed session would hide which
     * certificates a node presents and trusts now.
     */
    private static final Cache<List<String>, Managers> PARSED = Caffeine.newBuilder()
            .maximumSize(1000)
            .expireAfterAccess(Duration.ofMinutes(10))
            .executor(Runnable::run)
            .build();

    private PemContext() {}

    /**
     * For both ends of a connection.
     *
     * @param authorities trusted certificates
     * @param identity the own certificate with its key; empty for none
     */
    public static SSLContext of(String authorities, String identity) throws IOException {
        return managers(authorities, identity).newContext();
    }

    static Managers managers(String authorities, String identity) throws IOException {
        try {
            return PARSED.get(List.of(authorities, identity), absent -> parse(authorities, identity));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static Managers parse(String authorities, String identity) {
        try {
            return new Managers(
                    identity.isEmpty() ? null : PemIdentity.read(identity).keyManagers(), trust(authorities));
        } catch (GeneralSecurityException e) {
            throw new UncheckedIOException(unusable(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Parsed certificates. Immutable. */
    static final class Managers {

        private final KeyManager[] keys;
        private final TrustManager[] trust;

        private Managers(KeyManager[] keys, TrustManager[] trust) {
            this.keys = keys;
            this.trust = trust;
        }

        /** Returns a context that has no sessions to resume. */
        SSLContext newContext() throws IOException {
            try {
                SSLContext context = SSLContext.getInstance("TLS");
                context.init(keys, trust, null);
                return context;
            } catch (GeneralSecurityException e) {
                throw unusable(e);
            }
        }
    }

    /** Returns a context that trusts the CAs of Java's trust store, and presents no certificate. */
    static SSLContext withPublicCas() throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot load Java's trust store: " + e.getMessage(), e);
        }
    }

    /** {@return what trusts these certificates and no others} */
    public static TrustManager[] trust(String authorities) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int count = 0;
            for (Certificate authority : PemCertificates.parse(authorities)) {
                store.setCertificateEntry("authority-" + count++, authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return trust.getTrustManagers();
        } catch (GeneralSecurityException e) {
            throw unusable(e);
        }
    }

    private static IOException unusable(GeneralSecurityException e) {
        return new IOException("cannot load the PEM certificates: " + e.getMessage(), e);
    }
}
