package io.redtier.backup;

import io.redtier.runtime.tls.NodeSocketFactory;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * How the nodes of one RedisCluster know each other, from the files that their pods have, too.
 *
 * @param passwordFile holds the password of the administrator; missing where there is none
 * @param host the name in the certificates of the nodes; empty where they speak without TLS
 * @param certificates the folder with {@code tls.crt}, {@code tls.key} and {@code ca.crt}
 */
record RedisCredentials(Path passwordFile, Optional<String> host, Path certificates) {

    /** @param files the folder of the files, {@code /etc/redtier} in pods */
    static RedisCredentials in(Path files, Optional<String> host) {
        return new RedisCredentials(files.resolve("auth/password"), host, files.resolve("tls"));
    }

    /** Reads the password. A rotation may replace the file at any time, so the result must not be kept. */
    Optional<String> password() throws IOException {
        return Files.exists(passwordFile)
                ? Optional.of(Files.readString(passwordFile).strip())
                : Optional.empty();
    }

    /** Reads the name of the administrator; empty for the user default. */
    Optional<String> user() throws IOException {
        Path file = passwordFile.resolveSibling("username");
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    /** Returns the TLS sockets for connections to Redis nodes; null without TLS. */
    SSLSocketFactory tls() {
        return host.map(name -> new NodeSocketFactory(() -> read("ca.crt"), this::identity, name))
                .orElse(null);
    }

    /** Listens as a node does. */
    ServerSocket listen() throws IOException {
        if (host.isEmpty()) {
            return new ServerSocket();
        }
        SSLServerSocket socket = (SSLServerSocket) PemContext.of(read("ca.crt"), identity())
                .getServerSocketFactory()
                .createServerSocket();
        socket.setWantClientAuth(true);
        return socket;
    }

    private String identity() {
        return read("tls.crt") + read("tls.key");
    }

    private String read(String file) {
        try {
            return Files.readString(certificates.resolve(file), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the certificate of the Redis nodes: " + e.getMessage(), e);
        }
    }
}
