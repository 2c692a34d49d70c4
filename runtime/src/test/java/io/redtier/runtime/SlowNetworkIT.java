package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls across a link with a long round trip or little bandwidth. */
@Timeout(300)
class SlowNetworkIT {
    private static final String LARGE = "x".repeat(900_000);
    /** About half of the time that a burst takes, and longer than a busy machine can stall the link. */
    private static final int BURST_TIMEOUT_MILLIS = 3000;

    private final RedisServers servers = new RedisServers();
    private final RedisServers.Server server = servers.primary();
    private SlowLink link;
    private Redtier redtier;
    private Cache<String> cache;
    private AsyncCache<String> async;

    private void connect(int roundTripMillis, int timeoutMillis) {
        link = new SlowLink(server.port(), Duration.ofMillis(roundTripMillis));
        PolicyDocument uncompressed = Documents.cacheDocument(link.address(), "\"ttl\": \"1h\"");
        PolicyDocument document = PolicyDocument.of(
                        Documents.WORKLOAD,
                        uncompressed.clusters(),
                        uncompressed.caches(),
                        Map.of("payment", Documents.lock(Duration.ofMinutes(1), Duration.ZERO, false)),
                        Map.of())
                .withGeneration(1);
        redtier = Redtier.builder()
                .commandTimeout(Duration.ofMillis(timeoutMillis))
                .retryFor(Duration.ZERO)
                .document(document)
                .build();
        Instances.awaitConnected(redtier);
        cache = redtier.cache("products", String.class);
        async = redtier.asyncCache("products", String.class);
        eventually().until(() -> cache.put("small", "tea") && cache.put("large", LARGE) && cache.invalidate("absent"));
    }

    @AfterEach
    void stop() throws IOException {
        redtier.close();
        link.close();
        servers.close();
    }

    private boolean hits(String api, String key) {
        Lookup<String> found =
                switch (api) {
                    case "async" ->
                        async.get(key, same -> CompletableFuture.completedFuture("loaded"))
                                .toCompletableFuture()
                                .join();
                    case "bulk" ->
                        cache.getAll(List.of(key), keys -> Map.of(key, "loaded"))
                                .get(key);
                    default -> cache.get(key, same -> "loaded");
                };
        return found.isHit();
    }

    private void awaitTransferred(long bytes) {
        eventually().pollInterval(Duration.ofMillis(5)).until(link::transferred, actual -> actual > bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "async", "bulk"})
    void smallCallsPassABurstOfLargeReads(String api) {
        connect(0, BURST_TIMEOUT_MILLIS);
        assertThat(hits(api, "large") && hits(api, "small")).isTrue();
        link.limitReplies(4_000_000);
        long before = link.transferred();
        Crowd<Boolean> burst = Crowd.of(30, caller -> hits(api, "large"));
        awaitTransferred(before + 2_000_000);

        assertThat(hits(api, "small")).isTrue();
        assertThat(cache.invalidate("absent")).isTrue();
        redtier.lock("payment").tryAcquire("7").orElseThrow().close();

        assertThat(link.transferred() - before).isLessThan(22_000_000);
        assertThat(burst.results()).containsOnly(true);
    }

    @Test
    void aBurstOfValuesOfUnknownSizeIsServed() {
        connect(0, BURST_TIMEOUT_MILLIS);
        link.limitReplies(5_000_000);

        assertThat(Crowd.of(30, caller -> hits("blocking", "large")).results()).containsOnly(true);
    }

    @Test
    void smallCallsPassABurstOfLargeWrites() {
        connect(0, BURST_TIMEOUT_MILLIS);
        link.limitRequests(4_000_000);
        long before = link.transferred();
        Crowd<Boolean> burst = Crowd.of(30, caller -> cache.put("key" + caller, LARGE));
        awaitTransferred(before + 2_000_000);

        assertThat(cache.invalidate("absent")).isTrue();
        redtier.lock("payment").tryAcquire("7").orElseThrow().close();

        assertThat(link.transferred() - before).isLessThan(22_000_000);
        assertThat(burst.results()).containsOnly(true);
    }

    @Test
    void aTricklingReplyHasAnUpperBound() {
        connect(0, 200);
        link.limitReplies(40_000);

        assertThat(hits("blocking", "large")).isFalse();
    }

    @Test
    void queuedLargeWritesFailSoonAfterRedisFallsSilent() {
        connect(0, 1000);
        server.suspend();
        Crowd<Boolean> burst = Crowd.of(30, caller -> cache.put("key" + caller, LARGE));

        // Less than the ten timeouts that a transfer may take.
        await().atMost(Duration.ofMillis(9600)).until(burst::isOver);
        assertThat(burst.results()).containsOnly(false);
        // Otherwise closing the instance waits for further timeouts.
        server.resume();
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "async"})
    void aHitDoesNotWaitForAnotherRoundTrip(String api) {
        connect(100, 10_000);
        // A busy machine only adds time, while a call that waits for others does so in every measurement.
        eventually().untilAsserted(() -> assertHitsDoNotWait(api));
    }

    private void assertHitsDoNotWait(String api) {
        List<List<Long>> millis = Crowd.of(24, caller -> {
                    List<Long> own = new ArrayList<>();
                    for (int i = 0; i < 16; i++) {
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos((caller * 37L + i * 61L) % 100));
                        long start = System.nanoTime();
                        assertThat(hits(api, "small")).isTrue();
                        own.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
                    }
                    // The first calls measure the link and open connections.
                    return own.subList(8, 16);
                })
                .results();

        List<Long> sorted = millis.stream().flatMap(List::stream).sorted().toList();
        assertThat(sorted.get(sorted.size() * 3 / 4) - sorted.get(0))
                .as("ms of waiting, against half a round trip")
                .isLessThan(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "async", "bulk"})
    void anInvalidationDoesNotOvertakeAnEarlierPut(String api) {
        connect(0, 10_000);
        link.limitRequests(3_000_000);
        long before = link.transferred();
        CompletableFuture<Boolean> put = api.equals("async")
                ? async.put("key", LARGE).toCompletableFuture()
                : CompletableFuture.supplyAsync(
                        () -> api.equals("bulk") ? cache.putAll(Map.of("key", LARGE)) : cache.put("key", LARGE),
                        Thread.ofPlatform().daemon()::start);
        if (api.equals("async")) {
            assertThat(async.invalidate("key").toCompletableFuture().join()).isTrue();
        } else {
            awaitTransferred(before + 20_000);
            assertThat(api.equals("bulk") ? cache.invalidateAll(List.of("key")) : cache.invalidate("key"))
                    .isTrue();
        }

        assertThat(put.join()).isTrue();
        assertThat(hits(api, "key")).isFalse();
    }
}
