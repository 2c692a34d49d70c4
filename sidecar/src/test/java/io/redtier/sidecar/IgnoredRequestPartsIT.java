package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A cache with {@code ignoreQueryParameters} and {@code ignoreReloads}. */
@Timeout(300)
class IgnoredRequestPartsIT {
    private static final CacheEntry PLAIN = CachingWorld.cache("/*");
    private static final CacheEntry IGNORING = PLAIN.withHttp(new HttpCaching(
            List.of("GET", "HEAD"),
            List.of("/*"),
            List.of(),
            null,
            List.of(),
            List.of(),
            List.of("utm_*", "fbclid"),
            true));

    private static CachingWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Map<String, LimitEntry> limits = new GatewayDocuments("unused:1", "unused:1")
                .limit(
                        "api",
                        "keys",
                        "{'rate':{'limit':100000,'window':'1h'},'key':[{'from':'Query','name':'utm_key','secret':true}]}")
                .ofWorkload("api")
                .limits();
        world = new CachingWorld(directory, Map.of("pages", IGNORING), limits);
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static void echoQuery(String path) {
        world.origin.answer(path, request -> request.response().end(String.valueOf(request.query())));
    }

    private static List<String> keys(String pattern) {
        try (Jedis redis = new Jedis(world.redis.host(), 6379)) {
            return List.copyOf(redis.keys(pattern));
        }
    }

    @Test
    void linksWithTrackingParametersShareOneResponse() throws Exception {
        echoQuery("/sale");

        assertThat(world.hit("/sale?utm_source=mail&page=2").body())
                .as("the app gets the whole query")
                .isEqualTo("utm_source=mail&page=2");

        for (String query : List.of("page=2", "page=2&fbclid=1", "utm_medium=ad&page=2&fbclid=2")) {
            assertThat(CachingWorld.status(world.get("/sale?" + query))).startsWith("redtier; hit");
        }
        assertThat(world.get("/sale?page=3&fbclid=1").body()).isEqualTo("page=3&fbclid=1");
        assertThat(keys("*/sale*fbclid*")).isEmpty();
    }

    @Test
    void aSecretParameterStaysInTheKeyAndIsHashed() {
        echoQuery("/own");

        assertThat(world.hit("/own?utm_key=hidden1&fbclid=1").body()).contains("hidden1");
        assertThat(world.hit("/own?utm_key=hidden2&fbclid=1").body()).contains("hidden2");
        assertThat(keys("*hidden*")).isEmpty();
    }

    @Test
    void aRedirectThatRemovesTheParametersIsNotStoredForItsTarget() throws Exception {
        world.origin.answer("/clean", request -> {
            if (request.query() != null) {
                request.response().setStatusCode(301).putHeader("Location", "/clean");
            }
            request.response().end("page");
        });

        assertThat(CachingWorld.status(world.get("/clean?fbclid=1"))).contains("detail=redirect");

        assertThat(world.hit("/clean").statusCode()).isEqualTo(200);
        assertThat(world.hit("/clean?fbclid=1").statusCode())
                .as("stored under the whole query")
                .isEqualTo(301);
    }

    @Test
    void aRedirectOfATrackedLinkLeavesThePageOfOtherVisitors() throws Exception {
        world.origin.answer("/kept", "Cache-Control", "max-age=1, stale-while-revalidate=600", "Age", "5");
        world.hit("/kept");
        world.origin.answer("/kept", request -> request.response()
                .setStatusCode(request.query() == null ? 500 : 301)
                .putHeader("Location", "/kept")
                .end());

        // The first tracked link gets the stale page, and its revalidation finds the redirect.
        eventually().until(() -> world.get("/kept?fbclid=1").statusCode(), code -> code == 301);

        assertThat(world.get("/kept").statusCode()).isEqualTo(200);
    }

    @Test
    void aStoredRedirectDoesNotDropTheParametersOfAnotherVisitor() throws Exception {
        world.origin.answer("/old", request -> request.response()
                .setStatusCode(301)
                .putHeader("Location", request.uri().replace("old", "new"))
                .end());
        world.hit("/old");

        HttpResponse<String> tracked = world.get("/old?fbclid=1");

        assertThat(tracked.headers().firstValue("Location")).contains("/new?fbclid=1");
        assertThat(CachingWorld.status(world.get("/old"))).startsWith("redtier; hit");
    }

    @Test
    void aWriteAlsoDeletesTheCopyOfASidecarThatIgnoresNothing() throws Exception {
        echoQuery("/item");
        world.change("pages", PLAIN);
        try {
            world.hit("/item?fbclid=1");
            world.hit("/item");
        } finally {
            world.change("pages", IGNORING);
        }
        assertThat(CachingWorld.status(world.get("/item?fbclid=2"))).startsWith("redtier; hit");
        assertThat(keys("*/item?fbclid=1}")).hasSize(1);

        world.send("POST", "/item?fbclid=1");

        assertThat(keys("*/item?fbclid=1}")).isEmpty();
        assertThat(world.get("/item?fbclid=3").body()).isEqualTo("fbclid=3");
    }

    @Test
    void reloadsAreHits() throws Exception {
        echoQuery("/news");
        world.hit("/news");
        int asked = world.origin.asked("/news");

        world.get("/news", "Cache-Control", "max-age=0");
        world.get("/news", "Cache-Control", "no-cache");
        world.get("/news", "Pragma", "no-cache");
        assertThat(world.origin.asked("/news")).isEqualTo(asked);

        world.get("/news", "Cache-Control", "no-store");
        assertThat(world.origin.asked("/news")).isEqualTo(asked + 1);
    }
}
