package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.config.SidecarConfig.AppProtocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Uploads that the app does not read stay within the image's memory, whether their clients wait or leave. */
@Timeout(300)
class UnreadUploadsIT {
    @ParameterizedTest
    @CsvSource({
        "H2c, 300, 200000, true",
        "H2c, 300, 60000, true",
        "H2c, 100, 1000000, false",
        "Http1, 80, 8000000, true"
    })
    void unreadUploadsLeaveRoomForOtherRequests(
            AppProtocol protocol, int count, int size, boolean leave, @TempDir Path directory) throws IOException {
        byte[] upload = ("POST /pages/1 HTTP/1.1\r\nHost: x\r\nContent-Length: " + size + "\r\n\r\n" + "x".repeat(size))
                .getBytes(StandardCharsets.UTF_8);
        List<SocketChannel> clients = new ArrayList<>();
        try (SidecarProcess sidecar = new SidecarProcess(directory, protocol)) {
            sidecar.origin.answer("/pages/1", request -> request.pause());
            sidecar.origin.answer("/ok", request -> request.response().end());
            assertThat(SidecarProcess.call(sidecar.port, "GET /ok", "")).startsWith("HTTP/1.1 200");
            for (int i = 0; i < count; i++) {
                SocketChannel client = SocketChannel.open(new InetSocketAddress("127.0.0.1", sidecar.port));
                clients.add(client);
                sendWhatFits(client, ByteBuffer.wrap(upload));
                if (leave) {
                    int sent = i + 1;
                    patiently()
                            .pollInterval(2, TimeUnit.MILLISECONDS)
                            .pollDelay(2, TimeUnit.MILLISECONDS)
                            .until(() -> sidecar.origin.asked("/pages/1") == sent || !sidecar.process.isAlive());
                    client.close();
                }
            }
            if (leave) {
                // The share of abandoned requests is below 5 MiB, and they are kept for 30 s.
                patiently().atMost(20, TimeUnit.SECONDS).until(() -> sidecar.metric("memory_reserved_bytes") < 5 << 20);
                String arrays = sidecar.jcmd("GC.class_histogram").replaceFirst("(?s).*? (\\d+) +\\[B .*", "$1");
                assertThat(Long.parseLong(arrays)).as("bytes in arrays").isLessThan(15 << 20);
            }
            SidecarProcess.beforeTimeout().until(() -> SidecarProcess.call(sidecar.port, "GET /ok", "")
                    .startsWith("HTTP/1.1 200"));
            assertThat(sidecar.origin.asked("/pages/1")).isPositive();
        } finally {
            for (SocketChannel client : clients) {
                client.close();
            }
        }
    }

    private static void sendWhatFits(SocketChannel client, ByteBuffer upload) throws IOException {
        client.configureBlocking(false);
        // A FIN would wait behind the unsent bytes.
        client.setOption(StandardSocketOptions.SO_LINGER, 0);
        try {
            while (client.write(upload) > 0) {
                LockSupport.parkNanos(5_000_000);
            }
        } catch (IOException shed) {
            client.close();
        }
    }
}
