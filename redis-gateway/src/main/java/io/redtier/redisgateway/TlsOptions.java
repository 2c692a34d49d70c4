package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;

/** Reads the certificate that the gateway shows to clients and servers, and those by which it verifies servers. */
final class TlsOptions {

    private TlsOptions() {}

    static SSLOptions read(Path folder) {
        return new SSLOptions()
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addCertValue(file(folder, "tls.crt"))
                        .addKeyValue(file(folder, "tls.key")))
                .setTrustOptions(new PemTrustOptions().addCertValue(file(folder, "ca.crt")));
    }

    /** Returns a copy of {@code options} that accepts only the TLS versions and cipher suites that clients may use. */
    static SSLOptions forClients(SSLOptions options, GatewayConfig config) {
        SSLOptions restricted = new SSLOptions(options);
        if (config.protocols() != null) {
            restricted.setEnabledSecureTransportProtocols(new LinkedHashSet<>(config.protocols()));
        }
        if (config.cipherSuites() != null) {
            config.cipherSuites().forEach(restricted::addEnabledCipherSuite);
        }
        return restricted;
    }

    private static Buffer file(Path folder, String name) {
        try {
            return Buffer.buffer(Files.readAllBytes(folder.resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException("the certificate cannot be read: " + e.getMessage(), e);
        }
    }
}
