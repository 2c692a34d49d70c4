package io.redtier.runtime;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.proxy.CacheLease;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What waiting callers get when the callers before them give up, or fail for a reason of their own. */
@Timeout(300)
class WaitingCallersIT {
    private final RedisServers servers = new RedisServers();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final RedisServers.Server server = servers.primary();
    private final Redtier redtier = Instances.patient()
            .retryFor(Duration.ZERO)
            .meterRegistry(meters)
            .document(Documents.cacheDocument(
                    server.address(),
                    "\"ttl\": \"1h\", \"stampedeProtection\": {\"lease\": \"100s\", \"maxWait\": \"0s\"}"))
            .build();
    private final ProxyCache<String> async = redtier.internals().asyncCache("products", String.class);
    private final AtomicInteger loads = new AtomicInteger();

    @BeforeEach
    void connect() {
        Instances.awaitConnected(redtier);
    }

    @AfterEach
    void stop() throws IOException {
        redtier.close();
        threads.shutdownNow();
        servers.close();
    }

    private void awaitWaiting(int reads) {
        eventually()
                .until(() -> meters.get("redtier.cache.reads.waiting").gauge().value(), actual -> actual == reads);
    }

    private CompletableFuture<Lookup<String>> get() {
        return async.get("lamp", key -> CompletableFuture.completedFuture("load " + loads.incrementAndGet()))
                .toCompletableFuture();
    }

    @Test
    void canceledClaimsCauseNoStampede() {
        CacheLease<String> running =
                async.claim("lamp").toCompletableFuture().join().lease();
        async.claim("lamp").toCompletableFuture().cancel(false);
        async.claim("lamp").toCompletableFuture().cancel(false);
        awaitWaiting(2);
        var reads = Stream.generate(this::get).limit(8).toList();
        awaitWaiting(10);
        running.release();

        assertThat(reads).map(read -> read.join().value()).containsOnly("load 1");
    }

    @Test
    void anInstancePollsOncePerKeyAndStopsWaitingWhenTheLeasePassesOn() {
        async.claim("lamp").toCompletableFuture().join();
        try (Redtier other = Instances.withProducts(
                        server,
                        "\"ttl\": \"1h\", \"stampedeProtection\": {\"lease\": \"100s\", \"maxWait\": \"100s\"}");
                var redis = server.connect()) {
            var reads = Stream.generate(() -> other.asyncCache("products", String.class)
                            .get("lamp", CompletableFuture::completedFuture)
                            .toCompletableFuture())
                    .limit(100)
                    .toList();
            long start = System.nanoTime();
            redis.configResetStat();
            // Each poll of a held lease calls PTTL once.
            eventually().until(() -> redis.info("commandstats").matches("(?s).*cmdstat_pttl:calls=\\d\\d.*"));
            long polls =
                    Long.parseLong(redis.info("commandstats").replaceAll("(?s).*cmdstat_pttl:calls=(\\d+).*", "$1"));
            assertThat(polls)
                    .isLessThanOrEqualTo(
                            2 + Duration.ofNanos(System.nanoTime() - start).toMillis() / 50);
            assertThat(reads).noneMatch(CompletableFuture::isDone);

            redis.set(redis.keys("*lamp*:lease").iterator().next(), "l-next-loader");
            reads.forEach(read -> assertThat(read).succeedsWithin(Duration.ofSeconds(30)));
        }
    }

    @Test
    void aFailedBulkLoadFailsOnlyTheCallersThatNeedAllItsKeys() {
        // Without Redis, the same bulk read is the next to load both keys.
        server.kill();
        CompletableFuture<Void> originAnswers = new CompletableFuture<>();
        AtomicInteger queries = new AtomicInteger();
        Supplier<Future<?>> getAll = () -> threads.submit(
                () -> redtier.cache("products", String.class).getAll(List.of("lamp", "corrupt"), keys -> {
                    queries.incrementAndGet();
                    originAnswers.join();
                    throw new IllegalStateException("one row is corrupt");
                }));
        List<Future<?>> bulks = new ArrayList<>(List.of(getAll.get()));
        eventually().until(queries::get, actual -> actual == 1);
        Stream.generate(getAll).limit(5).forEach(bulks::add);
        awaitWaiting(10);
        CompletableFuture<Lookup<String>> single = get();
        awaitWaiting(11);
        originAnswers.complete(null);

        assertThat(single.join().value()).isEqualTo("load 1");
        bulks.forEach(bulk -> assertThat(bulk)
                .failsWithin(Duration.ofSeconds(60))
                .withThrowableThat()
                .withMessageContaining("corrupt"));
        assertThat(queries).hasValue(3);
    }
}
