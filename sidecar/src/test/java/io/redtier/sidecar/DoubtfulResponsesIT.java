package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cache does not serve a response that the app has replaced, or may not want it to serve. Each test has its own path. */
@Timeout(240)
class DoubtfulResponsesIT {
    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(directory, Map.of("pages", cache("/c/**")));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBackgroundResponseThatIsTooLargeRemovesTheStoredOne(boolean chunked) {
        String path = "/c/grown-" + chunked;
        world.origin.answer(path, "Cache-Control", "max-age=1, stale-while-revalidate=600");
        world.hit(path);
        world.origin.answer(
                path, request -> request.response().setChunked(chunked).end("x".repeat(100_000)));
        eventually().until(() -> world.get(path).body().length() == 100_000);
    }

    @ParameterizedTest
    @CsvSource({"Cache-Control, 'max-age=60; private'", "Cache-Control, 'no-cache; max-age=0'", "Pragma, no-cache"})
    void aMisspelledOrOutdatedProhibitionIsObeyed(String name, String value) throws Exception {
        String path = "/c/prohibited-" + Integer.toHexString(value.hashCode());
        world.origin.answer(path, name, value);
        assertThat(status(world.get(path))).startsWith("redtier; fwd=miss; detail=");
        world.isNotStored(path);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-cache", "max-age=1, stale-while-revalidate=600"})
    void a304DoesNotRelabelTheStoredBody(String control) {
        String path = "/c/script-" + control.length();
        world.origin.answer(path, request -> {
            boolean known = request.headers().contains("If-None-Match");
            request.response()
                    .setStatusCode(known ? 304 : 200)
                    .putHeader("Cache-Control", control)
                    .putHeader("ETag", known ? "\"other\"" : "\"script\"")
                    .putHeader("Content-Type", known ? "text/html" : "text/javascript")
                    .putHeader("X-Revalidated", String.valueOf(known));
            if (known) {
                request.response().putHeader("Content-Encoding", "gzip");
            }
            request.response().end(known ? "" : "start();");
        });
        HttpHeaders headers = eventually()
                .until(() -> world.get(path).headers(), found -> found.allValues("X-Revalidated")
                        .contains("true"));
        assertThat(headers.allValues("Content-Type")).containsExactly("text/javascript");
        assertThat(headers.allValues("ETag")).containsExactly("\"script\"");
        assertThat(headers.allValues("Content-Encoding")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"TLS/1.2, true", "'TLS/1.2, WebSocket', false"})
    void onlyAnUpgradeToWebSocketBypassesTheCache(String upgrade, boolean hit) throws IOException {
        world.origin.answer("/c/upgrade", "Cache-Control", "max-age=600");
        world.hit("/c/upgrade");
        try (Socket client = new Socket("127.0.0.1", world.sidecar.port())) {
            client.getOutputStream()
                    .write(("GET /c/upgrade HTTP/1.1\r\nHost: " + world.uri("").getAuthority()
                                    + "\r\nConnection: keep-alive, Upgrade\r\nUpgrade: " + upgrade + "\r\n\r\n")
                            .getBytes(US_ASCII));
            List<String> head = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            assertThat(head.stream().anyMatch(line -> line.contains("redtier; hit")))
                    .as("%s", head)
                    .isEqualTo(hit);
        }
    }
}
