package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Caches responses with the headers that web frameworks and CDNs send. */
@Timeout(300)
class UpstreamHeadersIT {
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String SHOP = "https://shop.example";

    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of("pages", cache("/c/**"), "short", cache("/short/**"), "cors", cache("/cors/**", "Origin")));
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void aResponseOlderThanTheTtlHitsUntilTheTtlIsShortened() throws Exception {
        world.origin.answer("/short/old", "Cache-Control", "max-age=86400", "Age", "7200");
        HttpResponse<String> hit = world.hit("/short/old");
        assertThat(status(hit)).matches("redtier; hit; ttl=3[456]\\d\\d");
        assertThat(hit.headers().allValues("Age")).singleElement().asString().matches("7[23]\\d\\d");

        world.change(
                "short",
                cache(Duration.ofMillis(1), null, new OnRedisFailure(OnRedisFailure.Mode.Bypass, null), "/short/**"));
        assertThat(world.get("/short/old").body()).isNotEqualTo(hit.body());
    }

    @Test
    void staleIfErrorWorksNextToSharedMaxAge() throws Exception {
        world.origin.answer("/c/next", "Cache-Control", "s-maxage=1, stale-if-error=600", "Age", "5");
        eventually().until(() -> status(world.get("/c/next")), status -> status.contains("fwd=stale"));
        world.origin.answer(
                "/c/next", request -> request.response().setStatusCode(500).end("broken"));
        assertThat(world.hit("/c/next").body()).startsWith("answer");
    }

    @Test
    void varyByOriginKeepsCorsHeadersThatTheAppSendsOnlyOnRequest() throws Exception {
        for (String path : new String[] {"/c/api", "/c/vary", "/cors/api"}) {
            world.origin.answer(path, request -> {
                if (request.headers().contains("Origin")) {
                    request.response().putHeader(ALLOW_ORIGIN, request.getHeader("Origin"));
                }
                if (path.equals("/c/vary")) {
                    request.response().putHeader("Vary", "Origin");
                }
                request.response().end("data");
            });
            world.hit(path);
        }
        assertThat(world.hit("/c/api", "Origin", SHOP).headers().allValues(ALLOW_ORIGIN))
                .as("without http.vary")
                .isEmpty();
        for (String path : new String[] {"/c/vary", "/cors/api"}) {
            for (String origin : new String[] {SHOP, "https://admin.example"}) {
                assertThat(world.hit(path, "Origin", origin).headers().allValues(ALLOW_ORIGIN))
                        .containsExactly(origin);
            }
            assertThat(world.hit(path).headers().allValues(ALLOW_ORIGIN)).isEmpty();
        }
    }
}
