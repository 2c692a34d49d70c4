package io.redtier.runtime.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.testredis.NodeCertificate;
import io.redtier.testredis.RestartableRedis;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;

class TlsSessionsIT {

    @Test
    void anOpenConnectionDoesNotKeepTheSessionsOfAllLaterOnes(@TempDir Path directory) throws IOException {
        NodeCertificate node = NodeCertificate.get();
        NodeSocketFactory sockets =
                new NodeSocketFactory(node::certificate, () -> node.certificate() + node.key(), "127.0.0.1");
        List<WeakReference<SSLSession>> sessions = new ArrayList<>();

        try (RestartableRedis redis = new RestartableRedis(directory, "", true);
                SSLSocket open = connect(sockets, redis)) {
            for (int i = 0; i < 150; i++) {
                try (SSLSocket socket = connect(sockets, redis)) {
                    sessions.add(new WeakReference<>(socket.getSession()));
                }
            }

            // Later, the JVM also clears the soft references of an unbounded session cache.
            await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
                System.gc();
                assertThat(sessions.stream().filter(kept -> kept.get() != null).count())
                        .as("sessions of closed connections")
                        .isLessThanOrEqualTo(64);
            });
            ping(open);
        }
    }

    private static SSLSocket connect(NodeSocketFactory sockets, RestartableRedis redis) throws IOException {
        HostAndPort address = HostAndPort.from(redis.address());
        SSLSocket socket = (SSLSocket) sockets.createSocket(address.getHost(), address.getPort());
        socket.setTcpNoDelay(true);
        ping(socket);
        return socket;
    }

    private static void ping(SSLSocket socket) throws IOException {
        socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
        assertThat(socket.getInputStream().readNBytes(7)).asString(US_ASCII).isEqualTo("+PONG\r\n");
    }
}
