package io.redtier.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class LinkTest {
    @Test
    @Timeout(60)
    void delaysRequestsAndKeepsTheBytesInOrder(@TempDir Path directory) throws IOException {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket listener = new ServerSocket(0, 5, loopback);
                Processes processes = new Processes(directory)) {
            int port = Processes.freePort();
            Link.startProxy(port, listener.getLocalPort(), 200, processes);
            // The first connection is the readiness check.
            listener.accept().close();
            try (Socket client = new Socket(loopback, port);
                    Socket server = listener.accept()) {
                long start = System.nanoTime();
                client.getOutputStream().write(bytes);

                byte[] received = server.getInputStream().readNBytes(bytes.length);
                assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(200));
                assertThat(received).isEqualTo(bytes);
                server.getOutputStream().write(7);
                assertThat(client.getInputStream().read()).isEqualTo(7);
            }
        }
    }
}
