package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.LimitEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client disconnects in the middle of a pipelined request. */
@Timeout(300)
class TruncatedPipeliningIT {
    /** The timeout of unfinished requests would also end them. */
    private static final Duration BEFORE_TIMEOUT = Duration.ofSeconds(30);

    private static final String UPLOAD = "POST /upload HTTP/1.1\r\nHost: x\r\n";
    private static final String CHUNK = "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n";

    private CachingWorld world;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Map<String, LimitEntry> limits = new GatewayDocuments("unused:1", "unused:1")
                .limit("api", "parallel", "{'algorithm':'Concurrency','rate':{'limit':1}}")
                .ofWorkload("api")
                .limits();
        world = new CachingWorld(directory, Map.of(), limits);
        world.origin.answer("/ping", request -> request.response().end());
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void releasesThePermitOfThePreviousRequest() throws Exception {
        world.origin.answer("/export", request -> {});
        for (String rest : List.of("Content-Length: 5\r\n\r\nab", CHUNK, CHUNK + "no size\r\n", "")) {
            int asked = world.origin.asked("/export");
            try (RawClient client = new RawClient(world.sidecar.port())) {
                client.send("GET /export HTTP/1.1\r\nHost: x\r\n\r\n" + UPLOAD);
                eventually().until(() -> world.origin.asked("/export"), count -> count > asked);
                assertThat(world.get("/ping").statusCode()).isEqualTo(429);
                client.send(rest);
            }

            await("released after " + rest)
                    .atMost(BEFORE_TIMEOUT)
                    .until(() -> world.get("/ping").statusCode() == 200);
        }
        assertThat(world.origin.asked("/upload")).isZero();
    }

    @Test
    void doesNotCompleteAnUploadThatHasBegun() throws Exception {
        CompletableFuture<Boolean> complete = new CompletableFuture<>();
        world.origin.answer(
                "/upload", request -> request.body().onComplete(body -> complete.complete(body.succeeded())));
        try (RawClient client = new RawClient(world.sidecar.port())) {
            client.send("GET /ping HTTP/1.1\r\nHost: x\r\n\r\n" + UPLOAD + CHUNK);
            eventually().until(() -> world.origin.asked("/upload"), count -> count > 0);
        }

        assertThat(complete.get(BEFORE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isFalse();
    }
}
