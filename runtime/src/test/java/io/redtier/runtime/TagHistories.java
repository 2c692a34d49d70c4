package io.redtier.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Crowd;
import io.redtier.runtime.testing.TaggedCaches;
import io.redtier.testredis.RedisServers;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisRedirectionException;

/**
 * Checks the history of two instances that read pages and change the items on them. A page's tags are known only after its
 * load. A read must include each change that its own instance has completed, and each that is a second old.
 */
final class TagHistories {
    private static final int ITEMS = 6;
    private static final int PAGES = 4;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** The versions of two items. */
    record Page(int first, long firstVersion, int second, long secondVersion) {}

    private final AtomicLongArray origin = new AtomicLongArray(ITEMS);
    /** By instance, the highest completed version of each item. */
    private final List<AtomicLongArray> completedBy = List.of(new AtomicLongArray(ITEMS), new AtomicLongArray(ITEMS));
    /** By item, when each version was completed. */
    private final List<ConcurrentSkipListMap<Long, Long>> completedAt = IntStream.range(0, ITEMS)
            .mapToObj(item -> new ConcurrentSkipListMap<Long, Long>())
            .toList();

    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final AtomicLong hits = new AtomicLong();

    /** @param evicting whether the log is deleted now and then */
    static void check(List<RedisServers.Server> primaries, String fields, boolean evicting) {
        List<String> endpoints =
                primaries.stream().map(RedisServers.Server::address).toList();
        TagHistories history = new TagHistories();
        try (Redtier one = TaggedCaches.instance(endpoints, fields);
                Redtier other = TaggedCaches.instance(endpoints, fields)) {
            long start = System.nanoTime();
            Crowd.of(6, caller -> {
                        Random random = new Random(caller);
                        int instance = caller % 2;
                        Redtier redtier = instance == 0 ? one : other;
                        for (int call = 0; call < 200 || System.nanoTime() - start < SECOND * 3 / 2; call++) {
                            // Later only one instance changes items, so that the other depends on the log.
                            if (random.nextInt(15) == 0 && (instance == 0 || call < 50)) {
                                history.change(redtier, instance, random.nextInt(ITEMS));
                            } else if (evicting && random.nextInt(150) == 0) {
                                primaries.forEach(TagHistories::evictLog);
                            } else {
                                history.read(redtier, instance, random);
                            }
                            LockSupport.parkNanos(random.nextInt(2_000_000));
                        }
                        return caller;
                    })
                    .results();
        }
        assertThat(history.violations).isEmpty();
        assertThat(history.hits).as("reads that were answered by the cache").hasPositiveValue();
    }

    private static void evictLog(RedisServers.Server primary) {
        try (Jedis redis = primary.connect()) {
            redis.del(TaggedCaches.LOG);
        } catch (JedisRedirectionException e) {
            // Another shard has the log.
        }
    }

    private void change(Redtier redtier, int instance, int item) {
        long version = origin.incrementAndGet(item);
        assertThat(redtier.cache("products", Page.class).invalidateTags("item:" + item))
                .isTrue();
        completedBy.get(instance).accumulateAndGet(item, version, Math::max);
        completedAt.get(item).put(System.nanoTime(), version);
    }

    private void read(Redtier redtier, int instance, Random random) {
        long[] floors = IntStream.range(0, ITEMS)
                .mapToLong(item -> floor(instance, item))
                .toArray();
        String name = random.nextBoolean() ? "products" : "lists";
        // Each instance also has pages that the other never replaces.
        String key = random.nextInt(PAGES) + (random.nextBoolean() ? "" : "/" + instance);
        CacheTagger<Page> items = (same, page) -> List.of("item:" + page.first(), "item:" + page.second());
        Cache<Page> cache = redtier.cache(name, Page.class).taggedBy(items);
        Lookup<Page> found =
                switch (random.nextInt(3)) {
                    case 0 -> cache.get(key, same -> load(random));
                    case 1 ->
                        cache.getAll(List.of(key), keys -> Map.of(key, load(random)))
                                .get(key);
                    default ->
                        redtier.asyncCache(name, Page.class)
                                .taggedBy(items)
                                .get(key, same -> CompletableFuture.completedFuture(load(random)))
                                .toCompletableFuture()
                                .join();
                };
        Page page = found.value();
        hits.addAndGet(found.isHit() ? 1 : 0);
        if (page.firstVersion() < floors[page.first()] || page.secondVersion() < floors[page.second()]) {
            violations.add(found + " misses a change of " + Arrays.toString(floors));
        }
    }

    private long floor(int instance, int item) {
        Map.Entry<Long, Long> old = completedAt.get(item).floorEntry(System.nanoTime() - SECOND);
        return Math.max(completedBy.get(instance).get(item), old == null ? 0 : old.getValue());
    }

    private Page load(Random random) {
        int first = random.nextInt(ITEMS);
        int second = random.nextInt(ITEMS);
        Page page = new Page(first, origin.get(first), second, origin.get(second));
        LockSupport.parkNanos(random.nextInt(3_000_000));
        return page;
    }
}
