package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Readers and writers of few keys at once, in two instances: no read that starts after a change has been completed gets
 * an older value, wherever it comes from.
 *
 * <p>{@code -Dhistories.slowLink=true} runs all cases of {@link #noReadIsOlderThanACompletedChange} with large values on a slow link.
 */
@Timeout(300)
class CacheHistoriesIT {
    private static final int KEYS = 4;
    private static final String PUT_KEY = "3";
    private static final int THREADS = 12;
    private static final int CALLS = Tier.isFull() ? 500 : 200;

    private static RedisServers servers;

    @BeforeAll
    static void start() {
        servers = new RedisServers();
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    /** One thing in the origin. Its values are unique; the order in which they were committed tells which is older. */
    private static final class Thing {
        private static final AtomicLong NEXT = new AtomicLong();

        private final Map<Long, Integer> order = new ConcurrentHashMap<>(Map.of(0L, 0));
        /** Place in the order of the last change that is known to have been completed. */
        private final AtomicInteger completed = new AtomicInteger();

        private volatile long current;
        private volatile boolean failing;

        private final int padding;

        Thing(int padding) {
            this.padding = padding;
        }

        /** Every other value is padded, so that a key's calls change between the connections for small and large calls. */
        String text(long value) {
            return value + ":" + "x".repeat(value % 2 == 0 ? padding : 0);
        }

        static long value(String text) {
            return Long.parseLong(text.substring(0, text.indexOf(':')));
        }

        static long newValue() {
            return NEXT.incrementAndGet();
        }

        synchronized int commit(long value) {
            int place = order.size();
            order.put(value, place);
            current = value;
            return place;
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cache aside        | "ttl": "1h"
            update             | "ttl": "1h", "invalidation": "Update"
            write through      | "ttl": "1h", "strategy": "WriteThrough"
            short lived        | "ttl": "5ms", "strategy": "WriteThrough", "stampedeProtection": {"lease": "20ms", "maxWait": "20ms"}
            without protection | "ttl": "1h", "stampedeProtection": {"mode": "None"}
            probabilistic      | "ttl": "100ms", "stampedeProtection": {"mode": "Probabilistic", "beta": 10}
            refresh ahead      | "ttl": "100ms", "strategy": "RefreshAhead", "refreshAhead": {"threshold": "50ms"}
            stale if error     | "ttl": "1h", "staleIfError": {"freshFor": "5ms", "retryAfter": "2ms"}
            """)
    void noReadIsOlderThanACompletedChange(String name, String cache) throws Exception {
        if (Boolean.getBoolean("histories.slowLink")) {
            checkOnSlowLink(cache, CALLS / 2);
        } else {
            check(servers.primary().address(), cache, 0, CALLS);
        }
    }

    @Test
    void noReadIsOlderThanACompletedChangeWithLargeValuesOnASlowLink() throws Exception {
        checkOnSlowLink("\"ttl\": \"1h\", \"strategy\": \"WriteThrough\"", CALLS / 8);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            full     | "ttl": "1h", "strategy": "WriteThrough"
            full     | "ttl": "100ms", "strategy": "RefreshAhead", "refreshAhead": {"threshold": "50ms"}
            full     | "ttl": "1h", "staleIfError": {"freshFor": "5ms", "retryAfter": "2ms"}
            evicting | "ttl": "1h", "strategy": "WriteThrough"
            evicting | "ttl": "1h", "tags": {}, "staleIfError": {"freshFor": "5ms", "retryAfter": "2ms"}
            """)
    void noReadIsOlderThanACompletedChangeWhileMemoryIsShort(String fault, String cache) throws Exception {
        RedisServers.Server server = servers.primary();
        try (MemoryFaults unused =
                fault.equals("full") ? MemoryFaults.filling(server) : MemoryFaults.evicting(server)) {
            check(server.address(), cache, 0, CALLS);
            if (cache.contains("WriteThrough")) {
                TagHistories.check(List.of(server), cache + ", \"tags\": {}", false);
            }
        }
    }

    private static void checkOnSlowLink(String cache, int calls) throws Exception {
        try (SlowLink link = new SlowLink(servers.primary().port(), Duration.ofMillis(2))) {
            link.limitRequests(25_000_000);
            link.limitReplies(25_000_000);
            check(link.address(), cache, 900_000, calls);
        }
    }

    private static void check(String address, String cache, int padding, int calls) throws Exception {
        List<Thing> things = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            things.add(new Thing(padding));
            things.get(i).failing = cache.contains("staleIfError");
        }
        Queue<String> violations = new ConcurrentLinkedQueue<>();
        AtomicLong hits = new AtomicLong();
        ExecutorService executor = Executors.newFixedThreadPool(THREADS);
        try (Redtier one = instance(address, cache);
                Redtier other = instance(address, cache)) {
            Instances.awaitConnected(one);
            Instances.awaitConnected(other);
            List<Future<?>> workers = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                Cache<String> versions = (thread % 2 == 0 ? one : other).cache("products", String.class);
                workers.add(executor.submit(() -> {
                    for (int call = 0; call < calls; call++) {
                        int key = ThreadLocalRandom.current().nextInt(KEYS);
                        try {
                            act(versions, Integer.toString(key), things.get(key), violations, hits);
                        } catch (OriginDown e) {
                            // The key had no stored value.
                        }
                    }
                }));
            }
            for (Future<?> worker : workers) {
                worker.get(120, TimeUnit.SECONDS);
            }
        } finally {
            executor.shutdownNow();
        }
        assertThat(violations).isEmpty();
        assertThat(hits).as("reads that were answered by Redis").hasPositiveValue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            near cache  | false | "ttl": "1h", "tags": {}, "nearCache": {}
            evicted log | true  | "ttl": "1h", "tags": {}, "storage": {"format": "Hash"}
            """)
    void noReadIsOlderThanAnInvalidatedTag(String name, boolean evicting, String cache) {
        TagHistories.check(List.of(servers.primary()), cache, evicting);
    }

    /** Redis is killed and restarted empty all the time, so reads are answered by Redis, by shared loads and by their own. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            shared loads | "ttl": "1h", "stampedeProtection": {"maxWait": "2ms"}
            short leases | "ttl": "1h", "stampedeProtection": {"lease": "1ms", "maxWait": "0s"}, "loadLimit": {"maxConcurrent": 2, "queueTimeout": "1m"}
            """)
    void noReadIsOlderThanACompletedChangeAcrossOutages(String name, String cache) throws Exception {
        RedisServers.Server server = servers.primary();
        Thing thing = new Thing(0);
        Queue<String> violations = new ConcurrentLinkedQueue<>();
        AtomicLong hits = new AtomicLong();
        AtomicBoolean over = new AtomicBoolean();
        SimpleMeterRegistry meters = new SimpleMeterRegistry();
        Counter shared = meters.counter("redtier.cache.calls", "cache", "products", "result", "shared");
        ExecutorService executor = Executors.newFixedThreadPool(THREADS);
        Redtier.Builder builder = Instances.patient()
                .retryFor(Duration.ZERO)
                .maxConnections(THREADS)
                .document(cacheDocument(server.address(), cache));
        try (Redtier other = builder.build();
                Redtier one = builder.meterRegistry(meters).build()) {
            AtomicBoolean down = new AtomicBoolean();
            List<Future<?>> workers = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                Cache<String> versions = (thread % 2 == 0 ? one : other).cache("products", String.class);
                workers.add(executor.submit(() -> {
                    while (!over.get()) {
                        int dice = ThreadLocalRandom.current().nextInt(3, 20);
                        if (dice > 3) {
                            read(versions, "0", thing, violations, hits, dice);
                        } else {
                            changeDespiteOutage(versions, thing, down);
                        }
                    }
                }));
            }
            for (int outage = 0; outage < 2; outage++) {
                long hitsBefore = hits.get();
                eventually().until(hits::get, actual -> actual > hitsBefore + 50);
                server.kill();
                down.set(true);
                double sharedBefore = shared.count();
                eventually().until(shared::count, actual -> actual > sharedBefore + 200);
                synchronized (thing) {
                    down.set(false);
                }
                server = servers.restart(server);
            }
            over.set(true);
            for (Future<?> worker : workers) {
                worker.get(120, TimeUnit.SECONDS);
            }
        } finally {
            over.set(true);
            executor.shutdownNow();
        }
        assertThat(violations).isEmpty();
    }

    /** A change is complete when Redis has confirmed its invalidation, or when no Redis holds an older value. */
    private static void changeDespiteOutage(Cache<String> cache, Thing thing, AtomicBoolean down) {
        int place;
        boolean withoutRedis;
        synchronized (thing) {
            place = thing.commit(Thing.newValue());
            withoutRedis = down.get();
        }
        if (withoutRedis || cache.invalidate("0")) {
            thing.completed.accumulateAndGet(place, Math::max);
        }
    }

    private static Redtier instance(String address, String cache) {
        return Instances.patient()
                .document(cacheDocument(address, cache))
                .maxConnections(THREADS)
                .build();
    }

    private static void act(Cache<String> cache, String key, Thing thing, Queue<String> violations, AtomicLong hits) {
        int dice = ThreadLocalRandom.current().nextInt(20);
        if (dice <= 3 && key.equals(PUT_KEY)) {
            // Plain puts are ordered only by their callers. A refused put also completes the change.
            synchronized (thing) {
                int place = thing.commit(Thing.newValue());
                String value = thing.text(thing.current);
                boolean unused = dice < 2 ? cache.put(key, value) : cache.putAll(Map.of(key, value));
                thing.completed.set(place);
            }
        } else if (dice <= 3) {
            change(cache, key, thing, dice);
        } else {
            read(cache, key, thing, violations, hits, dice);
        }
    }

    private static void read(
            Cache<String> cache, String key, Thing thing, Queue<String> violations, AtomicLong hits, int dice) {
        int floor = thing.completed.get();
        CacheLoader<String> loader = id -> {
            long read = thing.current;
            dawdle();
            if (thing.failing && ThreadLocalRandom.current().nextInt(3) == 0) {
                throw new OriginDown();
            }
            return thing.text(read);
        };
        Lookup<String> found = dice <= 6
                ? cache.getAll(List.of(key), keys -> Map.of(key, loader.load(key)))
                        .get(key)
                : cache.get(key, loader);
        if (found.source() == Lookup.Source.HIT) {
            hits.incrementAndGet();
        }
        int place = thing.order.get(Thing.value(found.value()));
        if (place < floor) {
            violations.add(
                    found.source() + " is change " + place + ", but change " + floor + " had been completed before");
        }
    }

    private static void change(Cache<String> cache, String key, Thing thing, int kind) {
        AtomicInteger place = new AtomicInteger();
        CacheWriter<String> writer = (id, written) -> {
            dawdle();
            place.set(thing.commit(Thing.value(written)));
            dawdle();
            if (kind == 1) {
                throw new Unsure();
            }
        };
        String value = thing.text(Thing.newValue());
        try {
            if (kind == 0 || kind == 3) {
                writer.write(key, value);
                assertThat(kind == 0 ? cache.invalidate(key) : cache.invalidateAll(List.of(key)))
                        .isTrue();
            } else {
                assertThat(cache.put(key, value, writer)).isTrue();
            }
        } catch (Unsure e) {
            // The origin has changed all the same, and the cache must not hold what was before.
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        thing.completed.accumulateAndGet(place.get(), Math::max);
    }

    /** What an origin takes: it lets others come in between. */
    private static void dawdle() {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(2_000_000));
    }

    private static final class OriginDown extends RuntimeException {}

    /** The connection to the origin broke after it had committed. */
    private static final class Unsure extends RuntimeException {}
}
