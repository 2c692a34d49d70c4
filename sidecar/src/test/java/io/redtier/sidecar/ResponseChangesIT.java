package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.OverBudget;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Invalidation of cached responses by unsafe requests. Each test has a path of its own. */
@Timeout(300)
class ResponseChangesIT {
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

    /** The operator lowers the maximum size, and the version of a path must still fit. */
    @Test
    void overBudgetResponsesAreServedAndInvalidatedButNoneAreAdded() throws Exception {
        origin.answer(
                "/c/budget", request -> request.response().end(request.method().name()));
        origin.answer(
                "/c/chunked", request -> request.response().setChunked(true).end("text"));
        world.hit("/c/budget?old");
        CacheEntry over = OverBudget.mark(cache("/c/**"), true);
        try {
            world.change("pages", over);
            assertThat(status(world.get("/c/budget?old"))).startsWith("redtier; hit");
            for (String target : new String[] {"/c/budget?new", "/c/budget?new", "/c/chunked", "/c/chunked"}) {
                assertThat(status(world.get(target))).isEqualTo("redtier; fwd=miss; detail=over-budget");
            }

            world.send("PUT", "/c/budget");
            try (Jedis redis = new Jedis(world.redis.host(), 6379)) {
                assertThat(redis.strlen(KeySchema.cacheKey("hello:", "pages", "#/c/budget")))
                        .as("the size for which sidecars before 0.3.0 store the version")
                        .isBetween(1L, over.storage().maxValueSize() - 21);
            }
            assertThat(status(world.get("/c/budget?old"))).doesNotContain("hit");
        } finally {
            world.change("pages", cache("/c/**"));
        }
    }

    @Test
    void anUnsafeRequestInvalidatesAllResponsesOfItsPath() throws Exception {
        AtomicInteger version = new AtomicInteger(1);
        origin.answer("/c/item", request -> {
            if (request.method().name().equals("PUT")) {
                request.response()
                        .setStatusCode(request.query() == null ? 204 : 500)
                        .end();
            } else {
                request.response()
                        .putHeader("Vary", "Accept")
                        .end(request.query() + request.getHeader("Accept") + version.get());
            }
        });
        for (String path : List.of("/c/item", "/c/item?a=1", "/c/item?a=2")) {
            for (String accept : List.of("x", "y")) {
                world.get(path, "Accept", accept);
                world.hit(path, "Accept", accept);
            }
        }
        version.set(2);
        assertThat(world.send("PUT", "/c/item?fails").statusCode()).isEqualTo(500);
        assertThat(world.get("/c/item", "Accept", "x").body()).endsWith("1");
        assertThat(status(world.send("PUT", "/c/item"))).isEqualTo("redtier; fwd=method");
        for (String path : List.of("/c/item", "/c/item?a=1", "/c/item?a=2")) {
            for (String accept : List.of("x", "y")) {
                assertThat(world.get(path, "Accept", accept).body())
                        .as(path + accept)
                        .endsWith("2");
            }
        }
    }

    @Test
    void anUnsafeRequestInvalidatesTheResponsesOfOtherHosts() throws Exception {
        origin.answer("/c/hosts", request -> request.response().end("answer " + origin.asked("/c/hosts")));
        world.get("/c/hosts", "X-Forwarded-Host", "one.example");
        assertThat(world.hit("/c/hosts", "X-Forwarded-Host", "one.example").body())
                .isEqualTo("answer 1");
        world.send("PUT", "/c/hosts", "X-Forwarded-Host", "other.example");
        assertThat(world.get("/c/hosts", "X-Forwarded-Host", "one.example").body())
                .isEqualTo("answer 3");
    }

    @Test
    void clientsReadTheirOwnWrites() throws Exception {
        AtomicReference<HttpServerRequest> held = new AtomicReference<>();
        origin.answer("/c/changed", request -> {
            if (request.method().name().equals("PUT")) {
                request.response().setStatusCode(204).end();
            } else if (!held.compareAndSet(null, request)) {
                request.response().end("new");
            }
        });
        CompletableFuture<HttpResponse<String>> before = world.client.sendAsync(
                HttpRequest.newBuilder(world.uri("/c/changed")).build(), BodyHandlers.ofString());
        eventually("the app is asked").until(() -> held.get() != null);
        assertThat(world.send("PUT", "/c/changed").statusCode()).isEqualTo(204);
        CompletableFuture<HttpResponse<String>> after = world.client.sendAsync(
                HttpRequest.newBuilder(world.uri("/c/changed")).build(), BodyHandlers.ofString());
        // It does not even wait for the answer that was asked for before.
        assertThat(after.get(60, TimeUnit.SECONDS).body()).isEqualTo("new");
        held.get().response().end("old");
        assertThat(before.get(60, TimeUnit.SECONDS).body()).isEqualTo("old");
        assertThat(world.hit("/c/changed").body()).isEqualTo("new");
    }

    /** RFC 9111, section 4.4: what an answer names as changed, but nothing of another origin. */
    @Test
    void locationAndContentLocationAreInvalidated() throws Exception {
        String own = "http://127.0.0.1:" + world.sidecar.port();
        origin.answer("/uncached", request -> request.response()
                .setStatusCode(201)
                .putHeader("Location", "/c/named?new=1")
                .putHeader("Content-Location", own + "/c/named-too")
                .end());
        origin.answer("/c/elsewhere", request -> request.response()
                .putHeader("Location", "http://other.example/c/not-named")
                .end());
        for (String path : List.of("/c/named", "/c/named-too", "/c/not-named")) {
            origin.answer(path);
            world.get(path);
            assertThat(world.hit(path).body()).isEqualTo("answer 1");
        }
        assertThat(world.send("POST", "/uncached").statusCode()).isEqualTo(201);
        assertThat(world.send("POST", "/c/elsewhere").statusCode()).isEqualTo(200);
        assertThat(world.get("/c/named").body()).isEqualTo("answer 2");
        assertThat(world.get("/c/named-too").body()).isEqualTo("answer 2");
        assertThat(world.get("/c/not-named").body()).isEqualTo("answer 1");
    }
}
