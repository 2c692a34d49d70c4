package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Decision;
import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.Listening;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Permit;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.Workers;
import io.redtier.runtime.WriteBehind;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Uses the features of the library, also in the ways that put many keys or arguments into one command. */
final class LibraryWorkout {

    static final String POLICY = """
            caches:
              items: {ttl: 1h, readFrom: PreferReplica, loadLimit: {maxConcurrent: 10}}
              near: {ttl: 1h, nearCache: {ttl: 1h}, tags: {}}
              through: {ttl: 1h, nearCache: {ttl: 1h}, strategy: WriteThrough}
              pages: {ttl: 1h, nearCache: {ttl: 1h}, http: {paths: ["/**"]}}
              carts: {ttl: 1h, strategy: WriteBehind, writeBehind: {flushInterval: 100ms, batchSize: 10000}}
            locks: {payment: {lease: 1m, fencing: true}}
            queues: {mail: {}}
            """;

    static final String LIMITS = """
            limits:
              one: {algorithm: TokenBucket, rate: {limit: 1, window: 24h}, key: [{from: ClientIp}]}
              two: {algorithm: TokenBucket, rate: {limit: 99, window: 24h}, key: [{from: Header, name: X-User}]}
              reserved: {algorithm: TokenBucket, rate: {limit: 1000, window: 24h}, reservation: {percent: 5}, %1$s}
              fixed: {algorithm: FixedWindow, rate: {limit: 1, window: 24h}, %1$s}
              log: {algorithm: SlidingWindowLog, rate: {limit: 1, window: 24h}, %1$s}
              counter: {algorithm: SlidingWindowCounter, rate: {limit: 1, window: 24h}, %1$s}
              leaky: {algorithm: LeakyBucket, rate: {limit: 1, window: 24h, queueSize: 1}, %1$s}
              quota: {algorithm: CalendarWindow, calendar: {period: Month}, rate: {limit: 1}, %1$s}
              slots: {algorithm: Concurrency, rate: {limit: 1}, %1$s}
            """.formatted("key: [{from: Principal}], when: {byNameOnly: true}");

    private LibraryWorkout() {}

    /** @param changes how many write-behind changes are written in one batch */
    static void run(Redtier redtier, int changes) {
        limits(redtier);
        algorithms(redtier);
        cache(redtier.cache("items", String.class));
        try (LockHandle held = redtier.lock("payment").acquire("order")) {
            assertThat(held.fencingToken()).isPresent();
        }
        try (LockHandle again = redtier.lock("payment").acquire("order")) {
            assertThat(again.fencingToken()).isPresent();
        }
        queue(redtier.queue("mail", String.class));
        writeBehind(redtier, changes);
    }

    /** Requests that arrive together are merged into one script, and so are the limits of one request. */
    private static void limits(Redtier redtier) {
        List<RequestAttributes> requests = IntStream.range(0, 20)
                .mapToObj(i ->
                        RequestAttributes.builder().clientIp("10.0.0." + i % 10).build())
                .toList();
        assertThat(redtier.limiter().checkAll(requests, () -> {}))
                .noneMatch(decision -> decision.degraded())
                .filteredOn(decision -> decision.allowed())
                .hasSize(10);
        assertThat(IntStream.range(0, 100)
                        .mapToObj(i -> redtier.asyncLimiter().check("one", "subject-" + i, 1))
                        .toList())
                .extracting(stage -> stage.toCompletableFuture().join())
                .allMatch(decision -> decision.allowed() && !decision.degraded());
    }

    private static void algorithms(Redtier redtier) {
        for (String limit : List.of("fixed", "log", "counter", "leaky", "quota")) {
            Decision first = redtier.limiter().check(limit, "alice", 1);
            assertThat(first.allowed() && !first.degraded()).as(limit).isTrue();
            // A window may end between two requests, but not twice.
            assertThat(Stream.generate(() -> redtier.limiter().check(limit, "alice", 1))
                            .limit(3)
                            .toList())
                    .as(limit)
                    .noneMatch(Decision::degraded)
                    .anyMatch(decision -> !decision.allowed());
        }
        assertThat(Stream.generate(() -> redtier.limiter().check("reserved", "alice", 1))
                        .limit(100))
                .allMatch(decision -> decision.allowed() && !decision.degraded());
        DistributedSemaphore slots = redtier.semaphore("slots");
        Permit permit = slots.tryAcquire("alice").orElseThrow();
        assertThat(slots.tryAcquire("alice")).isEmpty();
        permit.close();
        eventually("the permit is returned").until(() -> slots.availablePermits("alice") == 1);
    }

    private static void cache(Cache<String> cache) {
        Map<String, String> values = IntStream.range(0, 50)
                .mapToObj(i -> "item-" + i)
                .collect(Collectors.toMap(key -> key, Function.identity()));
        assertThat(cache.putAll(values)).isTrue();
        assertThat(cache.getAll(values.keySet(), missing -> Map.of()).values())
                .hasSize(values.size())
                .allMatch(lookup -> lookup.isHit());
        assertThat(cache.invalidateAll(values.keySet())).isTrue();
        assertThat(cache.get("item-1", key -> "loaded").asOptional()).contains("loaded");
        assertThat(cache.get("item-1", key -> "loaded again").asOptional()).contains("loaded");
        assertThat(cache.invalidateAll()).isTrue();
    }

    private static void queue(Queue<String> queue) {
        assertThat(queue.addAll(IntStream.range(0, 1_000)
                        .mapToObj(i -> NewJob.of("later").after(Duration.ofHours(1)))
                        .toList()))
                .hasSize(1_000);
        queue.add("now");
        AtomicInteger handled = new AtomicInteger();
        try (Workers workers = queue.work(job -> handled.incrementAndGet())) {
            eventually("the job is handled").until(() -> handled.get() == 1 && workers.running() == 0);
        }
    }

    /** Writes changes that are all in one partition, and so in one batch. */
    private static void writeBehind(Redtier redtier, int count) {
        Cache<String> carts = redtier.cache("carts", String.class);
        Stream.iterate(0, i -> i + 1)
                .map(i -> "cart-" + i)
                .filter(LibraryWorkout::isInFirstPartition)
                .limit(count)
                .forEach(key -> carts.put(key, "full"));
        WriteBehind<String> changes = redtier.writeBehind("carts", String.class);
        AtomicInteger written = new AtomicInteger();
        Listening flusher =
                changes.flushWith(batch -> written.addAndGet(batch.changes().size()));
        try (flusher) {
            eventually("all changes are written").until(() -> changes.stats().pending(), seen -> seen == 0);
        }
        assertThat(written).hasValue(count);
    }

    private static boolean isInFirstPartition(String key) {
        CRC32 hash = new CRC32();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return hash.getValue() % 8 == 0;
    }
}
