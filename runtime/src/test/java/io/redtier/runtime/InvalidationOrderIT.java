package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No kind of invalidation overtakes an earlier write of the same instance. */
@Timeout(300)
class InvalidationOrderIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String LARGE = incompressible();

    private final SlowLink link = new SlowLink(REDIS.server().port(), Duration.ofMillis(2));
    private final Redtier redtier = Instances.patient()
            .document(Documents.cacheDocument(link.address(), "\"ttl\": \"1h\", \"tags\": {}"))
            .build();
    private final Cache<String> cache = redtier.cache("products", String.class).tagged("tea");
    private final AsyncCache<String> async =
            redtier.asyncCache("products", String.class).tagged("tea");

    @BeforeEach
    void connect() {
        Instances.awaitConnected(redtier);
        assertThat(cache.put("other", "loads the scripts")).isTrue();
        assertThat(cache.invalidate("other")).isTrue();
        link.limitRequests(3_000_000);
    }

    @AfterEach
    void stop() throws IOException {
        redtier.close();
        link.close();
    }

    static Stream<Named<Consumer<Cache<String>>>> invalidations() {
        return Stream.of(
                Named.of("key", cache -> cache.invalidate("1")),
                Named.of("keys", cache -> cache.invalidateAll(List.of("1", "2"))),
                Named.of("tag", cache -> cache.invalidateTags("tea")),
                Named.of("purge", cache -> cache.invalidateAll()),
                Named.of("writer", cache -> cache.put("1", "new", (key, value) -> {})));
    }

    @ParameterizedTest
    @MethodSource("invalidations")
    void removesAPutInTransit(Consumer<Cache<String>> invalidation) {
        CompletionStage<?> put = async.put("1", LARGE);
        invalidation.accept(cache);
        assertRemovedAfter(put);
    }

    @ParameterizedTest
    @MethodSource("invalidations")
    void removesALoadedValueInTransit(Consumer<Cache<String>> invalidation) {
        CompletionStage<?> load = inTransit(() -> cache.get("1", key -> LARGE));
        invalidation.accept(cache);
        assertRemovedAfter(load);
    }

    @Test
    void removesAValueOfALaterBatch() {
        Map<String, String> values = new LinkedHashMap<>();
        IntStream.range(0, 1_000).forEach(i -> values.put("first batch " + i, i == 0 ? LARGE : "small"));
        values.put("1", "old");
        CompletionStage<?> put = inTransit(() -> cache.putAll(values));
        cache.invalidate("1");
        assertRemovedAfter(put);
    }

    @Test
    void removesAPutThatIsStillBeingEncoded() {
        CompletableFuture<CompletionStage<Boolean>> invalidation = new CompletableFuture<>();
        Cache<String> slow = cache.taggedBy((key, value) -> {
            invalidation.complete(async.invalidate("1"));
            return List.of();
        });
        slow.put("1", LARGE);
        assertRemovedAfter(invalidation.join());
    }

    @Test
    void aTagRemovesPutsThatWaitForTheTagLog() throws InterruptedException {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> invalidated = new CompletableFuture<>();
        AsyncCache<String> withBusyCallbacks = async.taggedBy((key, value) -> {
            if (!Thread.currentThread().equals(caller)) {
                invalidated.join();
            }
            return List.of();
        });
        link.limitReplies(200);
        // The copy of the log expires after a second.
        Thread.sleep(1_100);
        List<CompletionStage<Boolean>> puts = IntStream.range(0, 200)
                .mapToObj(i -> withBusyCallbacks.put("key " + i, "old"))
                .toList();
        link.limitReplies(Long.MAX_VALUE);
        invalidated.complete(cache.invalidateTags("tea"));
        puts.forEach(put -> put.toCompletableFuture().join());

        List<String> keys = IntStream.range(0, 200).mapToObj(i -> "key " + i).toList();
        assertThat(cache.getAll(keys, missing -> Map.of()).values().stream()
                        .filter(Lookup::isHit)
                        .count())
                .isZero();
    }

    @Test
    @Slow
    void anInvalidationThatStopsWaitingIsRepeatedAfterThePut() {
        long before = link.transferred();
        async.put("other", LARGE).toCompletableFuture().join();
        link.limitRequests((link.transferred() - before) / 18);
        CompletionStage<?> put = async.put("1", LARGE);
        cache.invalidate("1");
        assertRemovedAfter(put);
    }

    private CompletionStage<?> inTransit(Supplier<?> write) {
        long before = link.transferred();
        CompletionStage<?> running =
                CompletableFuture.supplyAsync(write, Thread.ofPlatform().daemon()::start);
        eventually().pollInterval(Duration.ofMillis(2)).until(link::transferred, actual -> actual > before + 20_000);
        return running;
    }

    private void assertRemovedAfter(CompletionStage<?> call) {
        call.toCompletableFuture().join();
        assertThat(cache.get("1", key -> "new").value().equals("new"))
                .as("the old value is gone")
                .isTrue();
    }

    private static String incompressible() {
        byte[] bytes = new byte[675_000];
        new Random(1).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
