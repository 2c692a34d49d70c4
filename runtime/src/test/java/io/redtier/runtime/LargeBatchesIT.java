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
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Batches of several MiB, and reads of unknown size, on a slow link. */
@Timeout(300)
class LargeBatchesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final String POLICY = "\"ttl\": \"1h\"";
    private static final String LARGE = "x".repeat(900_000);

    private final SlowLink link = new SlowLink(REDIS.server().port(), Duration.ofMillis(100));
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Redtier redtier;

    private Cache<String> start(Duration commandTimeout) {
        redtier = Redtier.builder()
                .commandTimeout(commandTimeout)
                .document(Documents.cacheDocument(link.address(), POLICY))
                .build();
        Instances.awaitConnected(redtier);
        Cache<String> cache = redtier.cache("products", String.class);
        eventually().until(() -> cache.put("large", LARGE));
        return cache;
    }

    @AfterEach
    void stop() throws IOException {
        link.close();
        threads.shutdownNow();
        redtier.close();
    }

    @Test
    void readsOfUnknownSizeLeaveConnectionsToSmallWrites() {
        Cache<String> cache = start(Duration.ofSeconds(10));
        link.limitReplies(200_000);
        long before = link.transferred();
        IntStream.range(0, 20).forEach(i -> threads.execute(() -> cache.getAll(List.of("large"), keys -> Map.of())));
        eventually().until(link::transferred, actual -> actual > before + 200_000);

        assertThat(threads.submit(() -> cache.invalidate("small")))
                .succeedsWithin(Duration.ofSeconds(8))
                .isEqualTo(true);
    }

    @Test
    void writesThatShareTheBandwidthDoNotTimeOut() {
        Cache<String> cache = start(Duration.ofSeconds(1));
        link.limitRequests(2_200_000);

        List<CompletableFuture<Boolean>> puts = IntStream.range(0, 6)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> cache.putAll(Map.of("key " + i, LARGE)), threads))
                .toList();

        assertThat(puts).map(CompletableFuture::join).containsOnly(true);
    }

    @Test
    @Slow
    void aBatchThatMakesProgressIsNotAborted() {
        start(Duration.ofMillis(500));
        link.limitReplies(5_000_000);
        AsyncCache<String> cache = redtier.asyncCache("products", String.class);
        // Once the latency is known, the calls of a burst share a batch.
        IntStream.range(0, 20)
                .forEach(i -> cache.invalidate("small").toCompletableFuture().join());

        List<CompletableFuture<Boolean>> hits = IntStream.range(0, 50)
                .mapToObj(i -> cache.get("large", key -> CompletableFuture.completedFuture("loaded"))
                        .thenApply(Lookup::isHit)
                        .toCompletableFuture())
                .toList();

        assertThat(hits).map(CompletableFuture::join).containsOnly(true);
    }
}
