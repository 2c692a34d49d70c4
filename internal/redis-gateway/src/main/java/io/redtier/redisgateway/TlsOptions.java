package io.redtier.redisgateway;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;

/** Reads the certificate that the gateway shows to clients and servers, and those by which it verifies servers. */
final class TlsOptions {

    private TlsOptions() {}

    /** Returns the options for connections to servers. */
    static ClientSSLOptions read(Path folder) {
        return new ClientSSLOptions()
                .setHostnameVerificationAlgorithm("HTTPS")
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addCertValue(file(folder, "tls.crt"))
                        .addKeyValue(file(folder, "tls.key")))
                .setTrustOptions(new PemTrustOptions().addCertValue(file(folder, "ca.crt")));
    }

    /** Returns the options for clients: the same certificates, and the TLS versions, cipher suites and authentication that are required. */
    static ServerSSLOptions forClients(SSLOptions options, GatewayConfig config) {
        ServerSSLOptions restricted = new ServerSSLOptions()
                .setKeyCertOptions(options.getKeyCertOptions())
                .setTrustOptions(options.getTrustOptions())
                .setClientAuth(
                        switch (String.valueOf(config.clients())) {
                            case "yes" -> ClientAuth.REQUIRED;
                            case "optional" -> ClientAuth.REQUEST;
                            default -> ClientAuth.NONE;
                        });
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
