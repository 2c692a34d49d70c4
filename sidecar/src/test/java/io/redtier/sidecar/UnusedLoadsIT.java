package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.sidecar.api.ApiLimits;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers that leave, or whose load has nothing for others, must not cost the others their shared load. */
@Timeout(300)
class UnusedLoadsIT {
    private static ApiWorld api;
    private static CachingWorld pages;

    private final BlockingQueue<HttpServerRequest> inApp = new LinkedBlockingQueue<>();

    @BeforeAll
    static void start(@TempDir Path one, @TempDir Path other) throws IOException {
        api = new ApiWorld(one, """
                caches.rows.ttl=1h
                caches.rows.stampede-protection.lease=10m
                caches.rows.stampede-protection.max-wait=10m
                """, ApiLimits.DEFAULT, Map.of());
        pages = new CachingWorld(
                other,
                Map.of(
                        "lock",
                        CachingWorld.cache("/lock/**"),
                        "none",
                        CachingWorld.cache("/none/**").toBuilder()
                                .stampedeProtection(new StampedeProtection(
                                        StampedeProtection.Mode.None, Duration.ofMinutes(2), Duration.ZERO, 1))
                                .build()));
    }

    @AfterAll
    static void stop() {
        api.close();
        pages.close();
    }

    private static void awaitWaiting(String cache, int reads) {
        ApiWorld.patiently()
                .until(() -> (cache.equals("rows") ? api.management("/metrics") : pages.management("/metrics"))
                        .contains("redtier_cache_reads_waiting{cache=\"" + cache + "\"} " + reads + "."));
    }

    private static CompletableFuture<String> get(String path, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(pages.uri(path));
        return pages.client
                .sendAsync(
                        (headers.length == 0 ? request : request.headers(headers)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(HttpResponse::body);
    }

    private static Socket open(String path) throws IOException {
        return ApiWorld.send(
                pages.sidecar.port(),
                "GET " + path + " HTTP/1.1\r\nHost: " + pages.uri(path).getAuthority() + "\r\n\r\n");
    }

    @Test
    void localApiClientsThatLeaveCauseNoStampede() throws Exception {
        String key = "caches/rows/keys/1";
        String lease = api.call("GET", key).get("lease");
        List<Socket> leaving = List.of(api.open("GET", key, "\r\n"), api.open("GET", key, "\r\n"));
        awaitWaiting("rows", 2);
        for (Socket client : leaving) {
            client.close();
        }
        var reads = Stream.generate(() -> api.start("GET", key, "")
                        .thenCompose(read -> read.get("status").equals("miss")
                                ? api.start("PUT", key + "?lease=" + read.get("lease"), "1")
                                        .thenApply(stored -> read)
                                : CompletableFuture.completedFuture(read)))
                .limit(8)
                .toList();
        awaitWaiting("rows", 10);
        api.call("DELETE", key + "/leases/" + lease);

        assertThat(reads).map(read -> read.join().get("status")).containsOnlyOnce("miss");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clientsThatLeaveCauseNoStampede(boolean duringTheirLoads) throws Exception {
        String path = "/lock/" + duringTheirLoads;
        pages.origin.answer(path, inApp::add);
        List<Socket> leaving = new ArrayList<>(List.of(open(path)));
        inApp.take();
        for (int waiting = 1; waiting <= 4; waiting++) {
            leaving.add(duringTheirLoads ? waiting : 0, open(path));
            awaitWaiting("lock", waiting);
        }
        var staying = Stream.generate(() -> get(path)).limit(8).toList();
        awaitWaiting("lock", 12);
        for (Socket client : leaving) {
            client.close();
            Thread.sleep(duringTheirLoads ? 300 : 0);
        }
        ApiWorld.patiently().during(Duration.ofMillis(500)).until(() -> !inApp.isEmpty());
        inApp.forEach(request -> request.response().end("lamp"));

        assertThat(inApp.size()).isOne();
        assertThat(staying).map(CompletableFuture::join).containsOnly("lamp");
    }

    @Test
    void aLoadExtendsTheLeaseThatAnUncacheableResponseHasLeft() {
        pages.origin.answer("/none/private", "Cache-Control", "private");
        get("/none/private").join();
        try (var redis = pages.redis.connect()) {
            String lease = redis.keys("*/none/private*:lease").iterator().next();
            redis.pexpire(lease, 30_000);
            get("/none/private").join();
            assertThat(redis.pttl(lease)).isGreaterThan(30_000);
        }
    }

    @Test
    void aResponseIsStoredAlthoughAnOverlappingOneWasPrivate() throws Exception {
        String path = "/none/mixed";
        pages.origin.answer(path, inApp::add);
        CompletableFuture<String> user = get(path, "Authorization", "Bearer alice");
        HttpServerRequest first = inApp.take();
        CompletableFuture<String> anonymous = get(path);
        HttpServerRequest second = inApp.take();
        first.response().putHeader("Cache-Control", "private").end("alice");
        assertThat(user.join()).isEqualTo("alice");
        // The first load ends after its response was sent.
        Thread.sleep(500);
        second.response().end("lamp");
        assertThat(anonymous.join()).isEqualTo("lamp");

        eventually().until(() -> get(path, "Cache-Control", "only-if-cached").join(), "lamp"::equals);
    }
}
