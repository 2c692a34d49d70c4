package io.redtier.operator.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.NodeCertificate;
import io.redtier.testredis.RestartableRedis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsSocketsIT {

    private final TlsSockets sockets = new TlsSockets();

    @Test
    void aSecondConnectionWithTheSameCertificatesResumesNoSession(@TempDir Path directory) throws IOException {
        try (RestartableRedis redis = new RestartableRedis(directory, "", true)) {
            SSLSession first = ping(redis);
            SSLSession second = ping(redis);

            assertThat(second.getSessionContext()).isNotSameAs(first.getSessionContext());
            assertThat(second.getCreationTime()).isGreaterThan(first.getCreationTime());
            assertThat(second.getLocalCertificates()).isEqualTo(first.getLocalCertificates());
        }
    }

    private SSLSession ping(RestartableRedis redis) throws IOException {
        NodeCertificate own = NodeCertificate.get();
        Transport.Tls tls = new Transport.Tls(own.certificate(), "127.0.0.1", own.certificate() + own.key());
        try (SSLSocket socket = (SSLSocket)
                sockets.factory(tls).createSocket("127.0.0.1", redis.server().port())) {
            socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(socket.getInputStream().readNBytes(5)).asString().isEqualTo("+PONG");
            return socket.getSession();
        }
    }
}
