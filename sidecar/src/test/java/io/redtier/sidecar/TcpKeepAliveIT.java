package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The kernel probes idle clients, so that the connections of vanished ones are closed. */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class TcpKeepAliveIT {
    @Test
    void theSidecarProbesItsClients(@TempDir Path directory) throws IOException {
        try (CachingWorld world = new CachingWorld(directory, Map.of("pages", CachingWorld.cache("/page")))) {
            assertProbed(world.sidecar.port());
            assertProbed(world.sidecar.managementPort());
        }
    }

    @Test
    void theRateLimitServiceProbesItsClients(@TempDir Path directory) throws IOException {
        try (RateLimitService service = ServiceWorld.start(directory, Duration.ZERO)) {
            assertProbed(service.httpPort());
            assertProbed(service.grpcPort());
            assertProbed(service.managementPort());
        }
    }

    private static void assertProbed(int port) throws IOException {
        try (Socket client = new Socket("127.0.0.1", port)) {
            // The local and the remote address, the state "established", the queues, and the timer "keepalive".
            String socket = String.format(Locale.ROOT, ".*:%04X \\w+:%04X 01 \\S+ 02:.*", port, client.getLocalPort());
            patiently().until(() -> lists("tcp", socket) || lists("tcp6", socket));
        }
    }

    private static boolean lists(String table, String socket) throws IOException {
        Path file = Path.of("/proc/net", table);
        return Files.exists(file) && Files.readAllLines(file).stream().anyMatch(line -> line.matches(socket));
    }
}
