package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway resets an HTTP/2 stream for each user who leaves, on a connection that its other users share. */
class CancelledStreamsIT {
    @TempDir
    Path directory;

    @Test
    void theProxyKeepsTheConnection() throws IOException {
        try (SidecarProcess sidecar = new SidecarProcess(directory);
                RawHttp2Client gateway = new RawHttp2Client(sidecar.port)) {
            assertServesAfterCancellations(gateway);
        }
    }

    @Test
    void theRateLimitServiceKeepsTheConnectionUntilItIsFlooded() throws IOException {
        try (ServiceWorld world = new ServiceWorld(
                        directory, documents -> documents.route("/api", "api").limit("api", "per-ip", "{}"));
                RawHttp2Client gateway = new RawHttp2Client(world.service.grpcPort())) {
            assertServesAfterCancellations(gateway);

            patiently().ignoreException(SocketException.class).until(() -> {
                if (!gateway.closed.isDone()) {
                    gateway.abandon(2000);
                    gateway.flush();
                }
                return gateway.closed.isDone();
            });
        }
    }

    private static void assertServesAfterCancellations(RawHttp2Client gateway) throws IOException {
        gateway.abandon(500);
        int request = gateway.finish(gateway.start());
        gateway.flush();

        patiently().until(() -> gateway.answered.contains(request) || gateway.closed.isDone());
        assertThat(gateway.answered).contains(request);
        assertThat(gateway.goAways).isEmpty();
    }
}
