package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Freshness, revalidation and stale responses. Each test has paths of its own. */
@Timeout(300)
class ResponseFreshnessIT {
    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/c/**"),
                        "short", cache("/short/**")));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @Test
    void ageAndMaxAgeOfTheAppCount() throws Exception {
        origin.answer("/c/aged", "Cache-Control", "max-age=100", "Age", "40");
        world.get("/c/aged");
        HttpResponse<String> hit = world.hit("/c/aged");
        assertThat(hit.headers().firstValueAsLong("Age").orElseThrow()).isBetween(40L, 60L);
        assertThat(status(hit)).matches("redtier; hit; ttl=[45]\\d");
        assertThat(world.get("/c/aged", "Cache-Control", "max-age=10").body()).isEqualTo("answer 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Expires           | Thu, 01 Jan 2037 00:00:00 UTC  | X-Any         | b
            Expires           | Thu, 01 Jan 37 00:00:00 GMT    | X-Any         | b
            Expires           | Thu, 01 Jan 2037 0:00:00 GMT   | X-Any         | b
            Age               | 7200, 0                        | Cache-Control | max-age=3600
            CDN-Cache-Control | no-store                       | Cache-Control | max-age=3600
            """)
    void responsesThatAreNotFreshAreRequestedAgain(String name, String value, String other, String otherValue)
            throws Exception {
        String path = "/c/invalid/" + Integer.toHexString(value.hashCode());
        origin.answer(path, name, value, other, otherValue);
        world.isNotStored(path);
    }

    @Test
    void directivesForSharedCachesCount() throws Exception {
        origin.answer("/c/cdn", "Cache-Control", "no-store", "CDN-Cache-Control", "max-age=600");
        world.get("/c/cdn");
        assertThat(status(world.hit("/c/cdn"))).matches("redtier; hit; ttl=5\\d\\d");
    }

    @Test
    void staleResponsesAreRevalidated() throws Exception {
        AtomicInteger conditional = new AtomicInteger();
        origin.answer("/c/tagged", request -> {
            request.response().putHeader("ETag", "\"v1\"").putHeader("Cache-Control", "no-cache");
            // A list may come, too: that of a client who asks while the response is being stored anew.
            if (String.valueOf(request.getHeader("If-None-Match")).contains("\"v1\"")) {
                conditional.incrementAndGet();
                request.response()
                        .putHeader("X-Fresh", "yes")
                        .setStatusCode(304)
                        .end();
            } else {
                request.response().end("tagged");
            }
        });
        assertThat(world.get("/c/tagged").statusCode()).isEqualTo(200);
        eventually("it is stored").until(() -> {
            HttpResponse<String> answer = world.get("/c/tagged");
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body()).isEqualTo("tagged");
            return status(answer).equals("redtier; fwd=stale; fwd-status=304")
                    && answer.headers().firstValue("X-Fresh").isPresent();
        });
        assertThat(conditional.get()).isPositive();
        HttpResponse<String> known = world.get("/c/tagged", "If-None-Match", "\"v0\", W/\"v1\"");
        assertThat(known.statusCode()).isEqualTo(304);
        assertThat(known.body()).isEmpty();
        assertThat(known.headers().firstValue("ETag")).contains("\"v1\"");
        assertThat(known.headers().firstValue("Content-Length")).isEmpty();
    }

    @Test
    void aResponseThatBecomesPrivateIsDeleted() throws Exception {
        for (String own : List.of("Set-Cookie: a=b", "Cache-Control: private", "Cache-Control: no-store")) {
            String name = own.substring(0, own.indexOf(':'));
            String value = own.substring(own.indexOf(':') + 2);
            for (String life : List.of("no-cache", "max-age=1, stale-while-revalidate=600")) {
                String path = "/c/own/" + Integer.toHexString((own + life).hashCode());
                AtomicBoolean isOwn = new AtomicBoolean();
                origin.answer(path, request -> {
                    request.response().putHeader("ETag", "\"o\"").putHeader("Cache-Control", life);
                    if (isOwn.get()) {
                        request.response().putHeader(name, value);
                    }
                    boolean known = request.headers().contains("If-None-Match");
                    request.response().setStatusCode(known ? 304 : 200).end(known ? "" : "whole");
                });
                eventually("it is stored and asked for again").until(() -> {
                    assertThat(world.get(path).body()).isEqualTo("whole");
                    return origin.asked(path) > 1;
                });
                isOwn.set(true);
                eventually("it is stored no more: " + own + ", " + life).until(() -> {
                    HttpResponse<String> answer = world.get(path);
                    assertThat(answer.body()).isEqualTo("whole");
                    assertThat(answer.headers().allValues("Set-Cookie"))
                            .as("cookies come from the app itself")
                            .matches(set -> set.isEmpty() || !status(answer).contains("hit"));
                    return status(answer).startsWith("redtier; fwd=miss");
                });
            }
        }
    }

    @Test
    void conditionalRequestsAreAnsweredByTheCache() throws Exception {
        origin.answer("/c/dated", "Last-Modified", "Mon, 02 Nov 2026 10:00:00 GMT", "ETag", "\"d\"");
        // The very first, too, though the app is asked for the whole.
        assertThat(world.get("/c/dated", "If-None-Match", "\"d\"").statusCode()).isEqualTo(304);
        assertThat(world.hit("/c/dated").body()).isEqualTo("answer 1");
        assertThat(world.get("/c/dated", "If-Modified-Since", "Mon, 02 Nov 2026 10:00:00 GMT")
                        .statusCode())
                .isEqualTo(304);
        assertThat(world.get("/c/dated", "If-Modified-Since", "Mon, 02 Nov 2026 09:59:59 GMT")
                        .statusCode())
                .isEqualTo(200);
        assertThat(world.get("/c/dated", "If-None-Match", "\"e\"").body()).isEqualTo("answer 1");
        assertThat(origin.asked("/c/dated")).isEqualTo(1);
    }

    @Test
    void cacheControlOfRequestsCounts() throws Exception {
        origin.answer("/c/wishes", "ETag", "\"w\"");
        HttpResponse<String> none = world.get("/c/wishes", "Cache-Control", "only-if-cached");
        assertThat(none.statusCode()).isEqualTo(504);
        assertThat(none.body()).contains("urn:redtier:problem:not-cached");
        world.get("/c/wishes");
        world.hit("/c/wishes");
        assertThat(world.get("/c/wishes", "Cache-Control", "only-if-cached").body())
                .isEqualTo("answer 1");
        HttpResponse<String> reloaded = world.get("/c/wishes", "Cache-Control", "no-cache");
        assertThat(reloaded.body()).isEqualTo("answer 2");
        assertThat(status(reloaded)).startsWith("redtier; fwd=request");
        eventually("it is stored").until(() -> world.get("/c/wishes").body(), "answer 2"::equals);
    }

    @Test
    void staleIfError() throws Exception {
        AtomicBoolean fails = new AtomicBoolean();
        origin.answer("/c/flaky", request -> {
            if (fails.get()) {
                request.response().setStatusCode(500).end("broken");
            } else {
                request.response()
                        .putHeader("Cache-Control", "max-age=1, stale-if-error=600")
                        .end("good");
            }
        });
        world.get("/c/flaky");
        world.hit("/c/flaky");
        fails.set(true);
        eventually("it is stale, and the app fails").until(() -> {
            HttpResponse<String> answer = world.get("/c/flaky");
            assertThat(answer.statusCode()).isEqualTo(200);
            return status(answer).matches("redtier; hit; ttl=-\\d+");
        });
    }

    @Test
    void aFailingAppIsLeftAloneForAWhile() throws Exception {
        storeStale("/c/paused");
        origin.answer(
                "/c/paused", request -> request.response().setStatusCode(500).end("broken"));
        long before = origin.asked("/c/paused");
        for (int i = 0; i < 20; i++) {
            assertThat(world.get("/c/paused").statusCode()).isEqualTo(200);
        }
        assertThat(origin.asked("/c/paused") - before).isLessThan(10);
    }

    @Test
    void anInvalidationDuringTheFailingRequestEndsTheStaleResponse() throws Exception {
        storeStale("/c/changed");
        origin.answer("/c/changed", request -> {
            if (request.method().name().equals("GET")) {
                Vertx.currentContext()
                        .executeBlocking(() -> world.send("DELETE", "/c/changed"))
                        .onComplete(
                                changed -> request.response().setStatusCode(500).end("broken"));
            } else {
                request.response().end();
            }
        });
        assertThat(world.get("/c/changed").body()).isEqualTo("broken");
    }

    @Test
    void aResponseThatIsStoredDuringTheFailingRequestIsServed() throws Exception {
        storeStale("/c/replaced");
        origin.answer("/c/replaced", request -> {
            origin.answer("/c/replaced", reload -> reload.response().end("newer"));
            Vertx.currentContext()
                    .executeBlocking(() -> {
                        world.get("/c/replaced", "Cache-Control", "no-cache");
                        return eventually()
                                .until(
                                        () -> world.get("/c/replaced", "Cache-Control", "only-if-cached")
                                                .body(),
                                        "newer"::equals);
                    })
                    .onComplete(stored -> request.response().setStatusCode(500).end("broken"));
        });
        // A request can still share the previous response, which is being stored.
        String body = eventually().until(() -> world.get("/c/replaced").body(), text -> !text.startsWith("answer"));
        assertThat(body).isEqualTo("newer");
    }

    private static void storeStale(String path) {
        origin.answer(path, "Cache-Control", "max-age=1, stale-if-error=600", "Age", "5");
        eventually().until(() -> status(world.get(path)), status -> status.contains("fwd=stale"));
    }

    @Test
    void staleWhileRevalidate() throws Exception {
        origin.answer("/c/swr", "Cache-Control", "max-age=1, stale-while-revalidate=600");
        world.get("/c/swr");
        eventually("it was served stale, and the app asked in the background").until(() -> {
            HttpResponse<String> answer = world.get("/c/swr");
            if (origin.asked("/c/swr") > 1) {
                return true;
            }
            assertThat(answer.body()).isEqualTo("answer 1");
            return false;
        });
        eventually("what came of it is served")
                .until(() -> !world.get("/c/swr").body().equals("answer 1"));
    }

    @Test
    void backgroundRevalidationForwardsTheClientAddress() throws Exception {
        origin.answer("/c/asks", request -> request.response()
                .putHeader("Cache-Control", "max-age=1, stale-while-revalidate=600")
                .end(request.headers().getAll("X-Forwarded-For") + request.getHeader("X-Forwarded-Proto")));
        world.get("/c/asks");
        eventually("it was refreshed").until(() -> {
            String body = world.get("/c/asks", "X-Forwarded-For", "192.0.2.1").body();
            return body.contains("192.0.2.1") && body.endsWith("127.0.0.1]http");
        });
    }

    @Test
    void stalledBackgroundRevalidationEndsWithItsLease() throws Exception {
        world.change(
                "stalls",
                CachingWorld.entry(
                        Duration.ofHours(1),
                        Duration.ofSeconds(1),
                        null,
                        new OnRedisFailure(OnRedisFailure.Mode.Bypass, null),
                        "/stalls/**"));
        origin.answer("/stalls/x", request -> {
            request.response().putHeader("Cache-Control", "max-age=1, stale-while-revalidate=600");
            if (origin.asked("/stalls/x") == 2) {
                request.response().setChunked(true).write("half of it");
            } else {
                request.response().end("whole " + origin.asked("/stalls/x"));
            }
        });
        world.get("/stalls/x");
        eventually("it is refreshed after a refresh that stalled")
                .until(() -> world.get("/stalls/x").body(), body -> body.matches("whole ([3-9]|\\d{2,})"));
    }

    @Test
    void aShorterTtlCountsForStoredResponses() throws Exception {
        origin.answer("/short/x");
        world.get("/short/x");
        world.hit("/short/x");
        world.change(
                "short",
                cache(Duration.ofMillis(1), null, new OnRedisFailure(OnRedisFailure.Mode.Bypass, null), "/short/**"));
        assertThat(world.get("/short/x").body()).isEqualTo("answer 2");
    }

    @Test
    void notFoundIsCachedForTheNegativeTtl() throws Exception {
        world.get("/c/none");
        HttpResponse<String> hit = world.hit("/c/none");
        assertThat(hit.statusCode()).isEqualTo(404);
        assertThat(status(hit)).matches("redtier; hit; ttl=[12]\\d");
    }
}
