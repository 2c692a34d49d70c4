package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.LoadLimit;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests that reach the app when the response cache does not help. Each test has its own paths. */
@Timeout(300)
class SharedResponsesIT {
    private static final int CLIENTS = 40;

    private static CachingWorld withRedis;
    private static CachingWorld withoutRedis;

    private final CompletableFuture<Void> appAnswers = new CompletableFuture<>();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private CachingWorld world = withRedis;

    @BeforeAll
    static void start(@TempDir Path one, @TempDir Path other) throws IOException {
        Map<String, CacheEntry> caches = Map.of(
                "shared", impatient("/shared/**", null),
                "bounded", impatient("/bounded/**", new LoadLimit(3, 100, Duration.ofHours(1))),
                "full", impatient("/full/**", new LoadLimit(1, 0, Duration.ofHours(1))),
                "patient", CachingWorld.cache("/patient/**"));
        withRedis = new CachingWorld(one, caches);
        withoutRedis = new CachingWorld(other, caches);
        withoutRedis.redis.close();
    }

    @AfterAll
    static void stop() {
        withRedis.close();
        withoutRedis.close();
    }

    private static CacheEntry impatient(String paths, LoadLimit limit) {
        return CachingWorld.cache(paths).toBuilder()
                .stampedeProtection(
                        new StampedeProtection(StampedeProtection.Mode.Lock, Duration.ofHours(1), Duration.ZERO, 1))
                .loadLimit(limit)
                .build();
    }

    private void use(boolean redis) {
        world = redis ? withRedis : withoutRedis;
    }

    private void slow(String path, Consumer<HttpServerRequest> answer) {
        world.origin.answer(path, request -> {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            Future<?> unused = appAnswers.thenRun(() -> world.origin.after(30, () -> {
                running.decrementAndGet();
                answer.accept(request);
            }));
        });
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(world.uri(path));
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
        return world.client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Lets the app answer when all requests have had the time to reach it. */
    private List<HttpResponse<String>> crowd(int inApp, IntFunction<HttpRequest.Builder> request) {
        var sent = IntStream.range(0, CLIENTS)
                .mapToObj(i -> send(request.apply(i)))
                .toList();
        eventually()
                .until(() -> world.management("/metrics").matches("(?s).*redtier_sidecar_open_requests 4[01]\\b.*"));
        await().during(Duration.ofMillis(500))
                .atMost(Duration.ofSeconds(60))
                .until(running::get, count -> count == inApp);
        appAnswers.complete(null);
        return sent.stream().map(CompletableFuture::join).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestsShareAResponseAfterMaxWaitAndWithoutRedis(boolean redis) {
        use(redis);
        slow("/shared/one", request -> request.response().end("lamp"));

        assertThat(crowd(1, i -> request("/shared/one")))
                .allMatch(response -> response.body().equals("lamp"));
        assertThat(most).hasValue(1);
        assertThat(world.origin.asked("/shared/one")).isLessThan(CLIENTS / 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aResponseIsSharedOnlyAmongRequestsWithTheHeadersByWhichItVaries(boolean redis) {
        use(redis);
        slow("/shared/varied", request -> request.response()
                .putHeader("Vary", "Accept-Language")
                .end(request.getHeader("Accept-Language")));

        var responses = crowd(1, i -> request("/shared/varied").header("Accept-Language", "l" + i % 2));
        assertThat(responses).allMatch(response -> response.request()
                .headers()
                .allValues("Accept-Language")
                .contains(response.body()));
        assertThat(world.origin.asked("/shared/varied")).isLessThan(CLIENTS / 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void privateResponsesAreBoundedAndNotShared(boolean redis) {
        use(redis);
        slow("/bounded/me", request -> request.response().end(request.getHeader("Cookie")));

        var responses = crowd(3, i -> request("/bounded/me").header("Cookie", "session=" + i));
        assertThat(responses)
                .allMatch(response ->
                        response.request().headers().allValues("Cookie").contains(response.body()));
        assertThat(most).hasValueBetween(2, 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLimitBoundsTheRequestsOfAllKeys(boolean redis) {
        use(redis);
        slow("/bounded/keys", request -> request.response().end(request.query()));

        assertThat(crowd(3, i -> request("/bounded/keys?id=" + i)))
                .allMatch(response -> response.body().equals(response.uri().getQuery()));
        assertThat(most).hasValue(3);
        if (redis) {
            IntStream.range(0, CLIENTS).forEach(i -> world.hit("/bounded/keys?id=" + i));
        }
    }

    @Test
    void aFailingAppIsAskedAFewTimesAndItsErrorPageIsNotShared() {
        use(false);
        slow("/shared/failing", request -> request.response().setStatusCode(500).end("for this client"));

        var responses = crowd(1, i -> request("/shared/failing"));
        assertThat(responses).allMatch(response -> response.statusCode() == 500);
        assertThat(responses)
                .filteredOn(response -> !response.body().contains("load-failed"))
                .hasSize(world.origin.asked("/shared/failing"))
                .hasSizeLessThan(CLIENTS / 4);
    }

    @Test
    void aFullQueueRejectsMissesAndServesHitsAndStaleResponses() throws Exception {
        world.origin.answer("/full/cached");
        world.hit("/full/cached");
        world.origin.answer("/full/stale", "Cache-Control", "max-age=1, stale-if-error=600", "Age", "5");
        world.get("/full/stale");
        slow("/full/slow", request -> request.response().end());
        // The client leaves, but the app still works on its request.
        try (Socket impatient = ApiWorld.send(world.sidecar.port(), "GET /full/slow HTTP/1.1\r\nHost: shop\r\n\r\n")) {
            eventually()
                    .until(() ->
                            running.get() == 1 || impatient.getInputStream().available() > 0);
            assertThat(running)
                    .withFailMessage("the sidecar answered without the app")
                    .hasValue(1);
        }
        eventually().until(() -> world.management("/metrics").contains("redtier_sidecar_open_requests 0"));

        HttpResponse<String> rejected = world.get("/full/other");
        assertThat(rejected.statusCode()).isEqualTo(503);
        assertThat(rejected.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(rejected.body()).contains("load-rejected");
        assertThat(status(world.get("/full/cached"))).startsWith("redtier; hit");
        eventually().until(() -> status(world.get("/full/stale")), status -> status.startsWith("redtier; hit; ttl=-"));
        assertThat(world.send("HEAD", "/full/stale").statusCode()).isEqualTo(200);
        appAnswers.complete(null);
        eventually().until(() -> world.get("/full/other").statusCode(), code -> code == 404);
    }

    @Test
    void aRequestAfterAPurgeDoesNotGetAResponseFromBeforeIt() {
        world.origin.answer("/patient/purged", request -> {
            String version = "v" + world.origin.asked("/patient/purged");
            Future<?> unused = appAnswers.thenRun(() -> request.response().end(version));
        });
        var first = send(request("/patient/purged"));
        eventually().until(() -> world.origin.asked("/patient/purged"), count -> count == 1);
        world.invalidateAll("patient");
        eventually().pollDelay(Duration.ofMillis(1500)).until(() -> !first.isDone());

        assertThat(crowd(0, i -> request("/patient/purged")))
                .noneMatch(response -> response.body().equals("v1"));
    }

    @Test
    void aBodyThatBreaksOffCountsAsAFailureAndAStreamBlocksNobody() {
        use(false);
        slow(
                "/shared/broken",
                request -> request.response().setChunked(true).write("half").onComplete(written -> request.connection()
                        .close()));
        appAnswers.complete(null);
        var broken = IntStream.range(0, CLIENTS)
                .mapToObj(i -> send(request("/shared/broken")))
                .toList();
        eventually().until(() -> broken.stream().allMatch(CompletableFuture::isDone));
        assertThat(broken)
                .anyMatch(response ->
                        !response.isCompletedExceptionally() && response.join().statusCode() == 502);

        CompletableFuture<Void> over = new CompletableFuture<>();
        world.origin.answer("/shared/stream", request -> {
            request.response().setChunked(true).write("line");
            Future<?> unused = over.thenRun(() -> request.response().end());
        });
        var streams = IntStream.range(0, 5)
                .mapToObj(i -> send(request("/shared/stream")))
                .toList();
        eventually().until(() -> world.origin.asked("/shared/stream"), count -> count == 5);
        over.complete(null);
        streams.forEach(CompletableFuture::join);
    }

    @Test
    void collapsedRequestsReturnTheirMemory() {
        slow("/patient/memory", request -> request.response().end("lamp"));
        assertThat(crowd(1, i -> request("/patient/memory")))
                .anyMatch(response -> status(response).endsWith("collapsed"));

        // No metric shows the budget, and exhausting it would take gigabytes.
        // The wait ends before the lease does.
        await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> assertThat(world.sidecar)
                .extracting("caching.bodyMemoryBudget.available")
                .hasToString(Long.toString(Runtime.getRuntime().maxMemory() / 4)));
    }
}
