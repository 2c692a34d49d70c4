package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.Tags;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tags of cached responses. Each test has its own paths and tags. */
@Timeout(300)
class ResponseTagsIT {
    private static final List<String> HEADERS = List.of("Cache-Tag", "Surrogate-Key", "Cache-Tag-Invalidate");

    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        Duration hour = Duration.ofHours(1);
        CacheEntry near = cache(
                hour,
                new CacheEntry.NearCache(true, 100, hour),
                new OnRedisFailure(OnRedisFailure.Mode.Bypass, null),
                "/near/**");
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/c/**").withTags(new Tags(true, false)),
                        "cdn", near.withTags(new Tags(true, true)),
                        "plain", cache("/plain/**")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static HttpResponse<String> invalidate(String tags) throws Exception {
        origin.answer("/change", "Cache-Tag-Invalidate", tags);
        return world.send("POST", "/change");
    }

    private static boolean isHit(String path) throws Exception {
        return status(world.get(path)).startsWith("redtier; hit");
    }

    private static void assertNoTagHeaders(HttpResponse<?> response) {
        assertThat(HEADERS)
                .noneMatch(name -> response.headers().firstValue(name).isPresent());
    }

    @Test
    void aResponseHeaderInvalidatesTaggedResponsesOfAllCaches() throws Exception {
        origin.answer("/c/one", "Cache-Tag", "item:1,list");
        origin.answer("/c/varies", "Surrogate-Key", "item:2 item:1", "Vary", "Accept");
        origin.answer("/near/one", "Cache-Tag", "other", "Cache-Tag", "item:1");
        origin.answer("/c/kept", "Cache-Tag", "item:10");
        origin.answer("/c/untagged");
        List<String> paths = List.of("/c/one", "/c/varies", "/near/one", "/c/kept", "/c/untagged");
        paths.forEach(world::hit);

        assertNoTagHeaders(invalidate("x".repeat(300) + ", item:1"));

        assertThat(paths)
                .filteredOn(path -> status(request(path).join()).startsWith("redtier; hit"))
                .containsExactly("/c/kept", "/c/untagged");
        paths.forEach(world::hit);
    }

    private static CompletableFuture<HttpResponse<String>> request(String path) {
        return world.client.sendAsync(HttpRequest.newBuilder(world.uri(path)).build(), BodyHandlers.ofString());
    }

    @Test
    void aTagThatJavaInvalidatesDropsResponses() {
        String utf8 = new String("Küche".getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        for (String path : List.of("/c/java", "/near/java")) {
            origin.answer(path, "Cache-Tag", utf8);
            String before = world.hit(path).body();
            world.invalidateTag("Küche");
            // The promise is one second.
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> !world.get(path).body().equals(before));
        }
    }

    @Test
    void clientsNeitherSendNorSeeTagHeadersUnlessTheyAreForwarded() throws Exception {
        for (String path : List.of("/c/hidden", "/uncached", "/near/shown", "/plain/shown")) {
            origin.answer(path, request -> request.response()
                    .putHeader("Cache-Control", "public")
                    .putHeader("Cache-Tag", "secret")
                    .putHeader("Surrogate-Key", "secret")
                    .end(HEADERS.stream()
                            .filter(request.headers()::contains)
                            .toList()
                            .toString()));
        }
        String[] sent = {"Cache-Tag", "a", "surrogate-key", "a", "Cache-Tag-Invalidate", "secret"};
        for (HttpResponse<String> response :
                List.of(world.get("/c/hidden", sent), world.hit("/c/hidden", sent), world.get("/uncached", sent))) {
            assertThat(response.body()).isEqualTo("[]");
            assertNoTagHeaders(response);
        }
        assertThat(origin.asked("/c/hidden")).isEqualTo(1);
        for (String path : List.of("/near/shown", "/plain/shown")) {
            assertThat(world.get(path).headers().firstValue("Cache-Tag")).contains("secret");
            assertThat(world.hit(path).headers().firstValue("Surrogate-Key")).contains("secret");
        }
    }

    @Test
    void aRevalidatedResponseKeepsItsTags() throws Exception {
        origin.answer("/c/etag", request -> {
            if (request.headers().contains("If-None-Match")) {
                request.response().setStatusCode(304).end();
            } else {
                request.response()
                        .putHeader("ETag", "\"1\"")
                        .putHeader("Cache-Tag", "etag")
                        .end("page");
            }
        });
        world.hit("/c/etag");
        HttpResponse<String> revalidated = world.get("/c/etag", "Cache-Control", "no-cache");
        assertThat(status(revalidated)).contains("fwd-status=304");
        assertNoTagHeaders(revalidated);
        world.hit("/c/etag");
        invalidate("etag");
        assertThat(isHit("/c/etag")).isFalse();
    }

    @Test
    void aResponseThatIsInvalidatedWhileTheAppWritesItReachesNoLaterClient() throws Exception {
        CompletableFuture<HttpServerRequest> held = new CompletableFuture<>();
        origin.answer("/c/slow", request -> {
            if (!held.complete(request)) {
                request.response().putHeader("Cache-Tag", "slow").end("new");
            }
        });
        CompletableFuture<HttpResponse<String>> first = request("/c/slow");
        HttpServerRequest asked = held.get();
        invalidate("slow");
        List<CompletableFuture<HttpResponse<String>>> later =
                IntStream.range(0, 8).mapToObj(i -> request("/c/slow")).toList();
        origin.after(300, () -> asked.response().putHeader("Cache-Tag", "slow").end("old"));
        assertThat(first.get().body()).isEqualTo("old");
        assertThat(later).allMatch(response -> response.join().body().equals("new"));
    }

    @Test
    void anUnsafeRequestStillInvalidatesItsPath() throws Exception {
        origin.answer("/c/path", "Cache-Tag", "path");
        world.hit("/c/path?a=1");
        world.send("PUT", "/c/path");
        invalidate("unrelated");
        String reloaded = world.hit("/c/path?a=1").body();
        assertThat(reloaded).isNotEqualTo("answer 1");
        // The sidecar reads the version of a path again after a second.
        await().during(Duration.ofMillis(1200))
                .until(() -> world.get("/c/path?a=1").body().equals(reloaded));
    }

    @Test
    void aResponseWithTooManyOrTooLongTagsIsServedUncached() throws Exception {
        origin.answer("/c/most", "Cache-Tag", tags(1000));
        world.hit("/c/most");
        for (String tags : List.of(tags(1001), "x".repeat(257))) {
            String path = "/c/bad" + tags.length();
            origin.answer(path, "Cache-Tag", tags);
            HttpResponse<String> response = world.get(path);
            assertThat(response.body()).isEqualTo("answer 1");
            assertThat(status(response)).endsWith("detail=tags");
            assertNoTagHeaders(response);
            world.isNotStored(path);
        }
    }

    private static String tags(int count) {
        return IntStream.range(0, count).mapToObj(i -> "product:" + i).collect(Collectors.joining(","));
    }
}
