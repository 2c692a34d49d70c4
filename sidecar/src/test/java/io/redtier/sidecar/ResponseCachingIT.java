package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses of a real app, cached in a real Redis. Each test has paths of its own. */
@Timeout(300)
class ResponseCachingIT {
    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/c/**"),
                        "languages", cache("/lang/**", "Accept-Language")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void aStoredResponseAnswersLaterRequests() throws Exception {
        origin.answer("/c/one", "Content-Type", "text/plain", "X-App", "yes");

        HttpResponse<String> first = world.get("/c/one");
        assertThat(first.body()).isEqualTo("answer 1");
        assertThat(status(first)).isEqualTo("redtier; fwd=miss; fwd-status=200; stored");
        HttpResponse<String> hit = world.hit("/c/one");

        assertThat(hit.body()).isEqualTo("answer 1");
        assertThat(status(hit)).matches("redtier; hit; ttl=35\\d\\d");
        assertThat(hit.headers().firstValue("X-App")).contains("yes");
        assertThat(hit.headers().firstValueAsLong("Age")).isPresent();
        assertThat(hit.headers().allValues("Content-Type")).containsExactly("text/plain");
        assertThat(origin.asked("/c/one")).isEqualTo(1);
        assertThat(world.management("/metrics")).contains("redtier_cache_calls_total{cache=\"pages\",result=\"hit\"}");
    }

    @Test
    void aHitWaitsForMemoryInsteadOfReachingTheApp() throws Exception {
        origin.answer("/c/waits");
        world.hit("/c/waits");
        long asked = origin.asked("/c/waits");
        long taken = 0;
        for (long bytes = 1L << 40; bytes > 0; bytes /= 2) {
            taken += world.sidecar.bodies().tryReserve(bytes) ? bytes : 0;
        }

        CompletableFuture<HttpResponse<String>> answer = world.client.sendAsync(
                HttpRequest.newBuilder(world.uri("/c/waits")).build(), BodyHandlers.ofString());
        Thread.sleep(500);
        world.sidecar.bodies().release(taken);

        assertThat(status(answer.get(60, TimeUnit.SECONDS))).startsWith("redtier; hit");
        assertThat(origin.asked("/c/waits")).isEqualTo(asked);
    }

    @Test
    void otherPathsBypassTheCache() throws Exception {
        origin.answer("/other");
        world.isNotStored("/other");
        assertThat(status(world.get("/other"))).isEmpty();
    }

    @Test
    void concurrentMissesAreCollapsedIntoOneRequest() throws Exception {
        origin.answer(
                "/c/crowd",
                request -> origin.after(300, () -> request.response().end("crowd")));
        List<CompletableFuture<HttpResponse<String>>> answers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            answers.add(world.client.sendAsync(
                    HttpRequest.newBuilder(world.uri("/c/crowd")).build(), BodyHandlers.ofString()));
        }
        for (CompletableFuture<HttpResponse<String>> answer : answers) {
            assertThat(answer.get(60, TimeUnit.SECONDS).body()).isEqualTo("crowd");
        }
        assertThat(origin.asked("/c/crowd")).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Cache-Control | no-store                  | redtier; fwd=miss; detail=no-store
            Cache-Control | private, max-age=60       | redtier; fwd=miss; detail=private
            Cache-Control | max-age=0                 | redtier; fwd=miss; detail=not-fresh
            Cache-Control | no-cache                  | redtier; fwd=miss; detail=not-fresh
            Expires       | 0                         | redtier; fwd=miss; detail=not-fresh
            Set-Cookie    | a=b                       | redtier; fwd=miss; detail=set-cookie
            Vary          | *                         | redtier; fwd=miss; detail=vary
            Content-Type  | text/event-stream         | redtier; fwd=miss; detail=stream
            """)
    void uncacheableResponsesAreNotStored(String name, String value, String status) throws Exception {
        String path = "/c/own/" + Integer.toHexString((name + value).hashCode());
        origin.answer(path, name, value);
        assertThat(status(world.get(path))).isEqualTo(status);
        world.isNotStored(path);
    }

    @Test
    void requestsWithCredentialsOrRangesAreNotCached() throws Exception {
        origin.answer("/c/mine");
        world.isNotStored("/c/mine", "Authorization", "Bearer a");
        world.isNotStored("/c/mine", "Range", "bytes=0-3");
        world.isNotStored("/c/mine", "Cache-Control", "no-store");
        origin.answer("/c/everyones", "Cache-Control", "public, max-age=60");
        world.get("/c/everyones", "Authorization", "Bearer a");
        assertThat(world.hit("/c/everyones", "Authorization", "Bearer b").body())
                .isEqualTo("answer 1");
        assertThat(world.hit("/c/everyones").body()).isEqualTo("answer 1");
    }

    @Test
    void anonymousResponsesAreNotServedToRequestsWithCredentials() throws Exception {
        origin.answer("/c/anonymous");
        world.get("/c/anonymous");
        world.hit("/c/anonymous");
        assertThat(world.get("/c/anonymous", "Authorization", "Bearer a").body())
                .isEqualTo("answer 2");
    }

    @Test
    void requestsWithCredentialsDoNotStopOthersFromBeingCached() throws Exception {
        AtomicReference<HttpServerRequest> held = new AtomicReference<>();
        origin.answer("/c/both", request -> {
            if (request.headers().contains("X-Hold")) {
                held.set(request);
            } else {
                request.response().end("both");
            }
        });
        assertThat(status(world.get("/c/both", "Authorization", "Bearer a")))
                .isEqualTo("redtier; fwd=miss; detail=authorization");
        assertThat(status(world.get("/c/both"))).isEqualTo("redtier; fwd=miss; fwd-status=200; stored");
        world.hit("/c/both");

        CompletableFuture<HttpResponse<String>> known = world.client.sendAsync(
                HttpRequest.newBuilder(world.uri("/c/both"))
                        .headers("Authorization", "Bearer a", "X-Hold", "yes", "Cache-Control", "no-cache")
                        .build(),
                BodyHandlers.ofString());
        eventually("the app is asked").until(() -> held.get() != null);
        assertThat(status(world.get("/c/both", "Cache-Control", "no-cache")))
                .isEqualTo("redtier; fwd=request; fwd-status=200; stored");
        held.get().response().end();
        assertThat(status(known.get(60, TimeUnit.SECONDS))).isEqualTo("redtier; fwd=miss");
    }

    @Test
    void responsesToRevalidateAreNotSharedWithCollapsedRequests() throws Exception {
        AtomicReference<HttpServerRequest> first = new AtomicReference<>();
        origin.answer("/c/account", request -> {
            String who = request.getHeader("X-User");
            request.response().putHeader("Cache-Control", "no-cache").putHeader("ETag", '"' + who + '"');
            if (first.compareAndSet(null, request)) {
                return;
            }
            request.response().end(who);
        });
        CompletableFuture<HttpResponse<String>> one = account(world.client, "one");
        eventually("the app is asked").until(() -> first.get() != null);
        // Requests are collapsed per event loop, and each new connection goes to the next event loop.
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        List<CompletableFuture<HttpResponse<String>>> others = new ArrayList<>();
        for (int i = 0; i < EventLoops.proxyCount(); i++) {
            others.add(account(client, "other"));
        }
        origin.after(300, () -> first.get().response().end("one"));

        assertThat(one.get(60, TimeUnit.SECONDS).body()).isEqualTo("one");
        for (CompletableFuture<HttpResponse<String>> other : others) {
            assertThat(other.get(60, TimeUnit.SECONDS).body()).isEqualTo("other");
        }
    }

    private CompletableFuture<HttpResponse<String>> account(HttpClient client, String user) {
        HttpRequest request = HttpRequest.newBuilder(world.uri("/c/account"))
                .header("X-User", user)
                .build();
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    @Test
    void cachesOverHttp2() throws Exception {
        AtomicInteger whole = new AtomicInteger();
        origin.answer("/c/h2", request -> {
            request.response().putHeader("ETag", "\"2\"").putHeader("Cache-Control", "no-cache");
            if (request.headers().contains("If-None-Match")) {
                request.response().setStatusCode(304).end();
            } else {
                whole.incrementAndGet();
                request.response().end("two");
            }
        });
        origin.answer("/c/h2-hit");
        HttpClient http2 =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
        for (String path : List.of("/c/h2", "/c/h2-hit")) {
            HttpRequest request = HttpRequest.newBuilder(world.uri(path)).build();
            assertThat(http2.send(request, BodyHandlers.ofString()).version()).isEqualTo(HttpClient.Version.HTTP_2);
            eventually(path + " is stored").until(() -> {
                HttpResponse<String> answer = http2.send(request, BodyHandlers.ofString());
                assertThat(answer.statusCode()).isEqualTo(200);
                return status(answer).contains("hit") || status(answer).contains("fwd-status=304");
            });
        }
        assertThat(whole.get()).isEqualTo(1);
        HttpRequest search = HttpRequest.newBuilder(world.uri("/c/h2-hit"))
                .header("Content-Type", "text/plain")
                .method("GET", BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[] {'q'})))
                .build();
        assertThat(status(http2.send(search, BodyHandlers.ofString())))
                .as("with a body, though it has no length")
                .contains("fwd=bypass");
    }

    @Test
    void headIsAnsweredFromAStoredGet() throws Exception {
        origin.answer("/c/head", "Content-Type", "text/plain");
        world.get("/c/head");
        world.hit("/c/head");
        HttpResponse<String> head = world.send("HEAD", "/c/head");
        assertThat(head.headers().firstValue("Content-Length")).contains("8");
        assertThat(head.body()).isEmpty();
        assertThat(status(head)).startsWith("redtier; hit");
        assertThat(origin.asked("/c/head")).isEqualTo(1);
    }

    @Test
    void responsesVaryByTheHeadersOfVary() throws Exception {
        origin.answer("/c/varied", request -> request.response()
                .putHeader("Vary", "Accept")
                .end(request.getHeader("Accept") + " " + origin.asked("/c/varied")));
        world.get("/c/varied", "Accept", "text/a");
        assertThat(world.hit("/c/varied", "Accept", "text/a").body()).isEqualTo("text/a 1");
        assertThat(world.get("/c/varied", "Accept", "text/b").body()).isEqualTo("text/b 2");
        assertThat(world.hit("/c/varied", "Accept", "text/b").body()).isEqualTo("text/b 2");
        assertThat(world.hit("/c/varied", "Accept", "text/a").body()).isEqualTo("text/a 1");

        origin.answer("/lang/x", request -> request.response().end("in " + request.getHeader("Accept-Language")));
        world.get("/lang/x", "Accept-Language", "en");
        assertThat(world.hit("/lang/x", "Accept-Language", "en").body()).isEqualTo("in en");
        assertThat(world.get("/lang/x", "Accept-Language", "ko").body()).isEqualTo("in ko");
    }

    @Test
    void aRequestBeforeInvalidateAllDoesNotFillTheCache() throws Exception {
        AtomicReference<HttpServerRequest> held = new AtomicReference<>();
        origin.answer("/lang/held", request -> {
            request.response().putHeader("Vary", "Accept");
            if (!held.compareAndSet(null, request)) {
                request.response().end("new");
            }
        });
        origin.answer("/lang/known");
        world.get("/lang/known");
        world.hit("/lang/known");
        CompletableFuture<HttpResponse<String>> before = world.client.sendAsync(
                HttpRequest.newBuilder(world.uri("/lang/held")).build(), BodyHandlers.ofString());
        eventually("the app is asked").until(() -> held.get() != null);
        world.invalidateAll("languages");
        eventually("the sidecar knows of it")
                .until(() -> world.get("/lang/known").body(), "answer 2"::equals);
        held.get().response().end("old");
        assertThat(before.get(60, TimeUnit.SECONDS).body()).isEqualTo("old");
        eventually("what is stored is not the old one").until(() -> {
            HttpResponse<String> answer = world.get("/lang/held");
            assertThat(answer.body()).isEqualTo("new");
            return status(answer).contains("hit");
        });
    }

    @Test
    void cachePoisoningByProxyHeadersFails() throws Exception {
        origin.answer("/c/poison", request -> request.response()
                .end(request.getHeader("X-Forwarded-Host") + " " + request.getHeader("Host")));
        world.get("/c/poison", "X-Forwarded-Host", "evil.example");
        world.hit("/c/poison", "X-Forwarded-Host", "evil.example");
        assertThat(world.get("/c/poison").body()).startsWith("null 127.0.0.1:" + world.sidecar.port());
        world.isNotStored("/c/poison", "X-Original-URL", "/admin");
        origin.answer("/c/a%2fb");
        world.isNotStored("/c/a%2fb");
    }
}
