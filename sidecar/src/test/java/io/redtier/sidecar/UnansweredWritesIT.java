package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.CacheEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A request whose response never arrives may still have changed what is cached. */
@Timeout(180)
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
                        CachingWorld.cache("/list").withTags(new CacheEntry.Tags(true, false))));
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
    void invalidatesOnlyThePathIfTheClientDisconnects() throws Exception {
        int asked = world.origin.asked("/item");
        world.origin.answer("/item", request -> {});
        try (RawClient client = new RawClient(world.sidecar.port())) {
            client.send("DELETE /item HTTP/1.1\r\nHost: x\r\n\r\n");
            await().atMost(Duration.ofSeconds(60)).until(() -> world.origin.asked("/item") > asked);
        }
        world.origin.answer("/item", "Cache-Control", "max-age=3600");

        await().atMost(Duration.ofSeconds(30)).until(() -> !isHit("/item"));
        assertThat(isHit("/list")).isTrue();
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

    private boolean isHit(String path) throws IOException, InterruptedException {
        return CachingWorld.status(world.get(path)).startsWith("redtier; hit");
    }
}
