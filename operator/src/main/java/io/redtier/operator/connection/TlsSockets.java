package io.redtier.operator.connection;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.tls.NodeSocketFactory;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.time.Duration;

/**
 * Creates a socket factory for each TLS connection, from certificates that are parsed only once. A shared factory would resume
 * sessions, and so hide which certificates a node presents and trusts now. Thread-safe.
 */
final class TlsSockets {

    private final Cache<Transport.Tls, PemContext.Managers> parsed = Caffeine.newBuilder()
            .maximumSize(1000)
            .expireAfterAccess(Duration.ofMinutes(10))
            .executor(Runnable::run)
            .build();

    NodeSocketFactory factory(Transport.Tls tls) {
        try {
            PemContext.Managers certificates = parsed.getIfPresent(tls);
            if (certificates == null) {
                certificates = PemContext.managers(tls.authorities(), tls.identity());
                parsed.put(tls, certificates);
            }
            return NodeSocketFactory.of(certificates, tls.host());
        } catch (IOException e) {
            // This factory fails the connection with the same cause, which callers report.
            return new NodeSocketFactory(tls::authorities, tls::identity, tls.host());
        }
    }
}
