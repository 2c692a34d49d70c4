package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that disconnect while collapsed requests wait for the same response. */
@Timeout(300)
class LeavingClientsIT {
    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(directory, Map.of("pages", cache("/c/**")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void aDisconnectedClientDelaysNoCollapsedRequest() throws Exception {
        List<HttpServerRequest> held = java.util.Collections.synchronizedList(new ArrayList<>());
        origin.answer("/c/left", request -> {
            if (origin.asked("/c/left") == 1) {
                held.add(request);
            } else {
                request.response().end("second");
            }
        });
        URI page = world.uri("/c/left");
        try (RawClient leaving = new RawClient(page.getPort())) {
            leaving.send("GET /c/left HTTP/1.1\r\nHost: " + page.getAuthority() + "\r\n\r\n");
            eventually("the app is asked").until(() -> !held.isEmpty());
        }
        assertThat(Stream.of(world.get("/c/left")).map(HttpResponse::body)).containsExactly("second");
    }

    @Test
    void collapsedRequestsRetryOnceWhenTheLoadingClientDisconnects() throws Exception {
        origin.answer("/c/half", request -> {
            if (origin.asked("/c/half") == 1) {
                request.response().setChunked(true).write("half");
            } else {
                origin.after(300, () -> request.response().end("whole"));
            }
        });
        List<CompletableFuture<HttpResponse<String>>> others = new ArrayList<>();
        HttpRequest request = HttpRequest.newBuilder(world.uri("/c/half")).build();
        try (InputStream half =
                world.client.send(request, BodyHandlers.ofInputStream()).body()) {
            assertThat(half.readNBytes(4)).asString().isEqualTo("half");
            for (int i = 0; i < 20; i++) {
                others.add(world.client.sendAsync(request, BodyHandlers.ofString()));
            }
            eventually("they wait")
                    .until(() -> world.management("/metrics").contains("redtier_sidecar_open_requests 21.0"));
        }
        for (CompletableFuture<HttpResponse<String>> other : others) {
            assertThat(other.get(60, TimeUnit.SECONDS).body()).isEqualTo("whole");
        }
        assertThat(origin.asked("/c/half")).isEqualTo(2);
    }
}
