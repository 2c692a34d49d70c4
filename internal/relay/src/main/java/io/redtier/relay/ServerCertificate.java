package io.redtier.relay;

import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLSocketFactory;

/** The certificate that the relay presents to Redis nodes. A renewal applies to the next connection. Thread-safe. */
final class ServerCertificate {
    private String identity;
    private SSLSocketFactory sockets;

    synchronized SSLSocketFactory sockets(Path directory) throws IOException {
        String certificate = Files.readString(directory.resolve("tls.crt"));
        String current = certificate + "\n" + Files.readString(directory.resolve("tls.key"));
        if (!current.equals(identity)) {
            // Peers authenticate with a key, so the trusted certificates are not used.
            sockets = PemContext.of(certificate, current).getSocketFactory();
            identity = current;
        }
        return sockets;
    }
}
