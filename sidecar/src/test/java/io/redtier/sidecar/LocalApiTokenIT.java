package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The local API on another address than 127.0.0.1, as a Compose service uses it. */
class LocalApiTokenIT {
    private static final String ADDRESS = "127.0.0.91";
    private static final String TOKEN = "a-token-of-this-test";
    private static final String MARKER = "Redtier-Api: 1\r\n";
    private static final String BEARER = "Authorization: Bearer " + TOKEN + "\r\n";

    @Test
    void onlyRequestsWithTheTokenAreServed(@TempDir Path directory) throws IOException {
        try (ApiWorld world = new ApiWorld(
                directory,
                "queues.mails.workers=1",
                ApiLimits.DEFAULT,
                Map.of("REDTIER_API_HOST", ADDRESS, "REDTIER_API_TOKEN", TOKEN))) {
            int port = world.port();

            assertThat(status(port, MARKER + BEARER)).isEqualTo(200);
            assertThat(status(port, MARKER + BEARER.replace("Bearer", "bearer")))
                    .isEqualTo(200);
            assertThat(status(port, MARKER)).isEqualTo(403);
            assertThat(status(port, MARKER + BEARER.replace("test", "tes"))).isEqualTo(403);
            assertThat(status(port, BEARER)).isEqualTo(403);
            assertThat(status(port, MARKER + BEARER + "Origin: http://example.com\r\n"))
                    .isEqualTo(403);
        }
    }

    private static int status(int port, String headers) throws IOException {
        try (Socket socket = new Socket(ADDRESS, port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET /v1/queues/mails HTTP/1.1\r\nHost: sidecar:15902\r\n" + headers + "\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return ApiWorld.status(socket);
        }
    }
}
