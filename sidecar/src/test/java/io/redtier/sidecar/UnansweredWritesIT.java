package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Time;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.testredis.Slow;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** A request whose response never arrives may still have changed what is cached. */
@Timeout(300)
class UnansweredWritesIT {
    private CachingWorld world;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "items",
                        CachingWorld.cache("/item"),
                        "lists",
                        CachingWorld.cache("/list").withTags(new CacheEntry.Tags(true, false))),
                Map.of(),
                List.of(),
                Time.system(),
                LoadLimits.of(64 << 20, 64 << 20));
        world.origin.answer("/item", "Cache-Control", "max-age=3600");
        world.origin.answer("/list", "Cache-Tag", "item");
        world.hit("/item");
        world.hit("/list");
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void invalidatesThePathAndPurgesTagsIfTheAppClosesTheConnection() throws Exception {
        world.origin.answer("/item", request -> request.connection().close());

        assertThat(world.send("PUT", "/item").statusCode()).isEqualTo(502);

        world.origin.answer("/item", "Cache-Control", "max-age=3600");
        assertThat(isHit("/item")).isFalse();
        assertThat(isHit("/list")).isFalse();
    }

    @Test
    void aResponseThatBreaksOffDuringTheInvalidationBreaksOffForTheClient() {
        world.origin.answer("/item", request -> {
            request.response().putHeader("Content-Length", "9").write("new");
            request.connection().close();
        });

        assertThatThrownBy(() -> world.send("PUT", "/item")).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void invalidatesWhenTheAppEndsAWriteWhoseClientHasDisconnected(boolean answers) throws Exception {
        HttpServerRequest write = disconnectAfter("PUT /item HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nnew");
        promptly().until(() -> world.management("/metrics"), text -> text.contains("sidecar_open_requests 0.0"));
        await().during(Duration.ofMillis(500))
                .until(() -> isHit("/list") && !write.response().closed());
        world.hit("/item");

        if (answers) {
            write.response().putHeader("Cache-Tag-Invalidate", "item").end("done");
        } else {
            write.connection().close();
        }

        promptly().until(() -> !isHit("/item"));
        promptly().until(() -> !isHit("/list"));
    }

    @Test
    void anIncompleteWriteIsCanceledAndPurgesNoTags() throws Exception {
        HttpServerRequest write = disconnectAfter("PUT /item HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\nnew");

        promptly().until(() -> write.response().closed());
        promptly().until(() -> !isHit("/item"));
        assertThat(isHit("/list")).isTrue();
    }

    @Test
    @Slow
    void aWriteThatTheSidecarCancelsAfterItsWaitPurgesNoTags() throws Exception {
        HttpServerRequest write = disconnectAfter("PUT /item HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\n\r\nnew");
        eventually().until(() -> write.response().closed() && !isHit("/item"));
        eventually().during(Duration.ofMillis(500)).until(() -> isHit("/list"));
        assertThat(world.origin.asked("/list")).isOne();
    }

    @Test
    void theOldestAbandonedWriteIsCanceledBeyondTheShareAndPurgesNoTags() throws Exception {
        String large =
                "PUT /item HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nX-Padding: " + "x".repeat(6000) + "\r\n\r\n";
        HttpServerRequest oldest = disconnectAfter(large);
        List<HttpServerRequest> writes = new ArrayList<>(List.of(oldest));
        for (int i = 0; i < 500 && !oldest.response().closed(); i++) {
            writes.add(disconnectAfter(large));
        }

        assertThat(oldest.response().closed()).isTrue();
        promptly().until(() -> !isHit("/item"));
        eventually().during(Duration.ofMillis(500)).until(() -> isHit("/list"));
        assertThat(world.origin.asked("/list")).isOne();
        assertThat(writes.get(writes.size() - 1).response().closed()).isFalse();
        writes.forEach(write -> write.connection().close());
    }

    @Test
    void aClientThatResetsItsConnectionRightAfterAWritePurgesNoTags() throws Exception {
        world.origin.answer(
                "/login",
                request -> world.origin.after(20, () -> request.response().end()));
        for (int i = 0; i < 300; i++) {
            try (Socket client = ApiWorld.send(
                    world.sidecar.port(), "POST /login HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\n{}")) {
                client.setSoLinger(true, 0);
                LockSupport.parkNanos(i % 30 * 100_000L);
            }
        }
        eventually().during(Duration.ofMillis(500)).until(() -> isHit("/list"));
        assertThat(world.origin.asked("/list")).isOne();
    }

    @Test
    void aWriteThatIsResetAsItIsForwardedInvalidatesItsTags() throws Exception {
        try (RawHttp2Client client = new RawHttp2Client(world.sidecar.port())) {
            CompletableFuture<HttpServerRequest> received = new CompletableFuture<>();
            // The write is forwarded before its reset is read only if a connection to the app is ready.
            eventually().until(() -> {
                world.origin.answer("/", request -> request.end()
                        .onSuccess(end -> request.response().end()));
                int first = client.finish(client.start());
                client.flush();
                eventually().until(() -> client.answered.contains(first));
                world.origin.answer("/", received::complete);
                client.cancel(client.finish(client.start()));
                client.flush();
                return received.copy()
                                .completeOnTimeout(null, 2, TimeUnit.SECONDS)
                                .get()
                        != null;
            });
            await().during(Duration.ofMillis(300)).until(() -> isHit("/list"));
            assertThat(received.get().response().closed()).as("canceled").isFalse();
            received.get().response().putHeader("Cache-Tag-Invalidate", "item").end();
            promptly().until(() -> !isHit("/list"));
        }
    }

    private HttpServerRequest disconnectAfter(String request) throws Exception {
        CompletableFuture<HttpServerRequest> received = new CompletableFuture<>();
        world.origin.answer("/item", received::complete);
        try (RawClient client = new RawClient(world.sidecar.port())) {
            client.send(request);
            return received.get(30, TimeUnit.SECONDS);
        } finally {
            world.origin.answer("/item", "Cache-Control", "max-age=3600");
        }
    }

    @Test
    void completesTheInvalidationOfAPathThatRedisHasRejected() throws Exception {
        String old = world.hit("/item?page=2").body();
        try (Jedis redis = new Jedis(world.redis.host(), 6379)) {
            redis.configSet("min-replicas-to-write", "1");
            assertThat(world.send("PUT", "/item").statusCode()).isEqualTo(200);
            assertNotServed(old);
            redis.configSet("min-replicas-to-write", "0");
        }

        eventually().until(() -> world.management("/metrics")
                .matches("(?s).*invalidations_pending\\{cache=\"items\"[^ ]* 0.*"));
        assertNotServed(old);
        world.hit("/item?page=2");
    }

    /** Checks for longer than the sidecar remembers the version of a path. */
    private void assertNotServed(String old) {
        eventually().during(Duration.ofMillis(1300)).until(() -> {
            assertThat(world.get("/item?page=2").body()).isNotEqualTo(old);
            return true;
        });
    }

    @Test
    void repeatedFailuresDoNotKeepTheCacheEmpty() throws Exception {
        world.origin.answer("/huge", "X-Padding", "x".repeat(2_200_000));
        world.origin.answer("/crash", request -> request.connection().close());
        for (int i = 0; i < 5; i++) {
            assertThat(world.send("POST", "/crash").statusCode()).isEqualTo(502);
        }
        assertThat(isHit("/list")).isFalse();
        world.hit("/list");

        assertThat(world.get("/huge").statusCode()).isEqualTo(502);
        assertThat(world.send("POST", "/crash").statusCode()).isEqualTo(502);

        assertThat(isHit("/list")).isTrue();
    }

    @Test
    void thePreStopHookWaitsForAWriteWhoseClientHasLeft() throws Exception {
        CompletableFuture<HttpServerRequest> write = new CompletableFuture<>();
        world.origin.answer("/item", write::complete);
        try (RawClient client = new RawClient(world.sidecar.port())) {
            client.send("DELETE /item HTTP/1.1\r\nHost: x\r\n\r\n");
            write.get(60, TimeUnit.SECONDS);
        }

        assertThat(world.management("/health/quiet?longest=3s")).contains("false");

        write.get().response().end();
        assertThat(world.management("/health/quiet?longest=20s")).contains("true");
    }

    /** Ends before the sidecar cancels an abandoned write, which it does after 30 s. */
    private static ConditionFactory promptly() {
        return await().atMost(Duration.ofSeconds(20));
    }

    private boolean isHit(String path) throws IOException, InterruptedException {
        return CachingWorld.status(world.get(path)).startsWith("redtier; hit");
    }
}
