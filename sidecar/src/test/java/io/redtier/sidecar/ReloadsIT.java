package io.redtier.sidecar;

import static io.redtier.sidecar.CachingWorld.cache;
import static io.redtier.sidecar.CachingWorld.status;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.NearCache;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.LoadLimit;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Requests that ask for a newer response than the stored one, while the app is healthy, failing or busy. */
@Timeout(300)
class ReloadsIT {
    private static final String CONTROL = "Cache-Control";
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<String[]> RELOADS = List.of(
            new String[] {CONTROL, "max-age=0"},
            new String[] {CONTROL, "no-cache"},
            new String[] {"Pragma", "no-cache"},
            new String[] {CONTROL, "max-age=2"},
            new String[] {CONTROL, "min-fresh=7200"});
    private static final AtomicInteger PAGES = new AtomicInteger();

    private static CachingWorld world;
    private static Origin origin;

    @BeforeAll
    @Timeout(120)
    static void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(
                directory,
                Map.of(
                        "pages", cache("/pages/**"),
                        "fail", cache(HOUR, null, new OnRedisFailure(OnRedisFailure.Mode.Fail, null), "/fail/**"),
                        "one", limited("/one/**", 1, HOUR),
                        "two", limited("/two/**", 2, HOUR),
                        "brief", limited("/brief/**", 1, Duration.ofSeconds(1))));
        origin = world.origin;
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    private static CacheEntry limited(String paths, int slots, Duration lease) {
        return cache(paths).toBuilder()
                .stampedeProtection(new StampedeProtection(StampedeProtection.Mode.Lock, lease, lease, 1))
                .loadLimit(new LoadLimit(slots, 10, HOUR))
                .build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pages | max-age=600
            fail  | max-age=600
            pages | max-age=1, stale-if-error=600
            pages | max-age=1, stale-while-revalidate=600
            """)
    void servesTheStoredPageIfTheAppFails(String cache, String lifetime) throws Exception {
        String path = store(cache, lifetime);
        answer(path, 500);
        assertReloadsGetThePage(path);
        assertThat(origin.asked(path)).as("each reload reaches the app").isGreaterThan(3 * RELOADS.size());

        origin.answer(path, request -> request.connection().close());
        assertReloadsGetThePage(path);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pages | max-age=1
            pages | max-age=1, stale-if-error=600, must-revalidate
            fail  | max-age=1, stale-if-error=600
            """)
    void passesTheErrorOnIfOtherRequestsGetItToo(String cache, String lifetime) throws Exception {
        String path = store(cache, lifetime);
        answer(path, 500);
        for (String[] reload : RELOADS) {
            assertThat(world.get(path, reload).statusCode()).isEqualTo(500);
        }
    }

    @ParameterizedTest
    @CsvSource({"GET, max-age=0", "GET, no-cache", "HEAD, no-cache"})
    void servesTheStoredPageAndFreesTheSlotIfTheAppHangs(String method, String directive) throws Exception {
        String path = store("brief", "max-age=600");
        BlockingQueue<HttpServerRequest> held = hold(path);

        assertThat(status(world.send(method, path, CONTROL, directive))).startsWith("redtier; hit");

        HttpServerRequest unanswered = held.take();
        promptly().until(() -> unanswered.response().closed());
        assertThat(world.get("/brief/missing").statusCode()).isEqualTo(404);
        assertThat(origin.asked(path)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max-age=600", "max-age=1, stale-while-revalidate=600"})
    void queuesOnlyWithoutAStoredPage(String lifetime) throws Exception {
        String path = store("one", lifetime);
        String busy = newPath("one");
        BlockingQueue<HttpServerRequest> held = hold(busy);
        CompletableFuture<HttpResponse<String>> visitor = begin("GET", busy);
        HttpServerRequest running = held.take();
        CompletableFuture<HttpResponse<String>> uncached = begin("GET", newPath("one"), CONTROL, "max-age=0");
        try {
            assertReloadsGetThePage(path);
            assertThat(origin.asked(path)).isEqualTo(1);
        } finally {
            running.response().end();
        }
        assertThat(visitor.get().statusCode()).isEqualTo(200);
        assertThat(uncached.get().statusCode()).isEqualTo(404);
    }

    @Test
    void leavesTheLastSlotToVisitors() throws Exception {
        String first = store("two", "max-age=600");
        String second = store("two", "max-age=600");
        BlockingQueue<HttpServerRequest> held = hold(first);
        CompletableFuture<HttpResponse<String>> reload = begin("GET", first, CONTROL, "max-age=0");
        HttpServerRequest running = held.take();

        assertReloadsGetThePage(second);
        assertThat(world.get(newPath("two")).statusCode()).isEqualTo(404);

        running.response().end("new");
        assertThat(reload.get().body()).isEqualTo("new");
    }

    @Test
    void simultaneousReloadsShareALoad() throws Exception {
        String path = store("one", "max-age=600");
        BlockingQueue<HttpServerRequest> held = hold(path);
        List<CompletableFuture<HttpResponse<String>>> reloads = new ArrayList<>();
        reloads.add(begin("GET", path, CONTROL, "min-fresh=7200"));
        HttpServerRequest running = held.take();
        for (int i = 0; i < 5; i++) {
            reloads.add(begin("GET", path, CONTROL, "min-fresh=7200"));
        }
        eventually().until(() -> world.management("/metrics")
                .lines()
                .anyMatch(line -> line.matches(".*waiting.*cache=\"one\".* 5(\\.0)?")));
        origin.answer(path, request -> request.response().end("new"));
        running.response().end("new");

        for (CompletableFuture<HttpResponse<String>> reload : reloads) {
            assertThat(reload.get().body()).isEqualTo("new");
        }
        assertThat(origin.asked(path)).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"403, 403", "429, 200"})
    void passesAClientErrorOn(int status, int forVisitors) throws Exception {
        String path = store("pages", "max-age=600");
        answer(path, status);
        for (String[] reload : RELOADS) {
            assertThat(world.get(path, reload).statusCode()).isEqualTo(status);
        }
        promptly().until(() -> world.get(path).statusCode(), code -> code == forVisitors);
    }

    @Test
    void aFailedReloadBeginsNoPause() throws Exception {
        String path = store("pages", "max-age=1, stale-if-error=600");
        answer(path, 500);
        assertReloadsGetThePage(path);
        origin.answer(path, request -> request.response().end("new"));
        assertThat(world.get(path).body()).isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({"DELETE, broken", "GET, new"})
    void servesWhatIsStoredWhenTheAppHasFailed(String meanwhile, String expected) throws Exception {
        String path = store("pages", "max-age=600");
        BlockingQueue<HttpServerRequest> held = hold(path);
        CompletableFuture<HttpResponse<String>> reload = begin("GET", path, CONTROL, "no-cache");
        HttpServerRequest running = held.take();
        origin.answer(path, request -> request.response().end("new"));
        world.send(meanwhile, path, CONTROL, "no-cache");
        promptly()
                .until(() -> !world.get(path, CONTROL, "only-if-cached").body().equals("page"));

        running.response().setStatusCode(500).end("broken");

        assertThat(reload.get().body()).isEqualTo(expected);
    }

    @Test
    void keepsThePageFromOtherUsersAndFromOnlyIfCached() throws Exception {
        String path = store("pages", "max-age=600");
        answer(path, 500);
        assertThat(world.get(path, CONTROL, "no-cache", "Authorization", "Bearer a")
                        .statusCode())
                .isEqualTo(500);
        assertThat(world.get(path, CONTROL, "no-cache, only-if-cached").statusCode())
                .isEqualTo(504);
    }

    @Test
    @Timeout(120)
    void servesThePageInMemoryIfRedisAndTheAppAreDown(@TempDir Path directory) throws Exception {
        CacheEntry kept = cache(
                HOUR,
                new NearCache(true, 100, Duration.ofSeconds(1)),
                new OnRedisFailure(OnRedisFailure.Mode.ServeStale, HOUR),
                "/kept");
        try (CachingWorld outage = new CachingWorld(directory, Map.of("kept", kept))) {
            outage.origin.answer("/kept", CONTROL, "max-age=600", "Age", "5");
            eventually().until(() -> {
                outage.get("/kept");
                return outage.management("/metrics")
                        .lines()
                        .anyMatch(line -> line.matches(".*result=\"near_hit\"} [1-9].*"));
            });
            String page = outage.get("/kept").body();
            outage.redis.close();
            outage.origin.answer("/kept", request -> request.connection().close());

            for (String[] reload : RELOADS) {
                assertThat(outage.get("/kept", reload).body()).isEqualTo(page);
            }
        }
    }

    private static void assertReloadsGetThePage(String path) throws Exception {
        for (String[] reload : RELOADS) {
            HttpResponse<String> page = world.get(path, reload);
            assertThat(page.body()).as(reload[1]).isEqualTo("page");
            assertThat(status(page)).startsWith("redtier; hit");
            assertThat(status(world.send("HEAD", path, reload))).startsWith("redtier; hit");
            assertThat(world.get(path, reload[0], reload[1], "If-None-Match", "\"1\"")
                            .statusCode())
                    .isEqualTo(304);
        }
    }

    /** Stores a page that is 5 s old, and returns its path. */
    private static String store(String cache, String lifetime) throws Exception {
        String path = newPath(cache);
        origin.answer(path, request -> request.response()
                .putHeader(CONTROL, lifetime)
                .putHeader("Age", "5")
                .putHeader("ETag", "\"1\"")
                .end("page"));
        assertThat(status(world.get(path))).endsWith("stored");
        try (Jedis jedis = new Jedis(world.redis.host(), 6379)) {
            promptly().until(() -> jedis.keys(KeySchema.leaseKey("*" + path + "*"))
                    .isEmpty());
        }
        return path;
    }

    private static String newPath(String cache) {
        return "/" + cache + "/" + PAGES.incrementAndGet();
    }

    private static void answer(String path, int status) {
        origin.answer(path, request -> request.response().setStatusCode(status).end("broken"));
    }

    private static BlockingQueue<HttpServerRequest> hold(String path) {
        BlockingQueue<HttpServerRequest> held = new LinkedBlockingQueue<>();
        origin.answer(path, held::add);
        return held;
    }

    private static CompletableFuture<HttpResponse<String>> begin(String method, String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(world.uri(path)).method(method, BodyPublishers.noBody());
        if (headers.length > 0) {
            request.headers(headers);
        }
        return world.client.sendAsync(request.build(), BodyHandlers.ofString());
    }

    /** Ends before a lease of 20 s does. */
    private static ConditionFactory promptly() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(15));
    }
}
