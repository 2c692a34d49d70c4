package io.redtier.benchmarks.usage;

import io.redtier.benchmarks.RedisProcess;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import io.redtier.operator.usage.eviction.EvictableCache;
import io.redtier.operator.usage.eviction.EvictionScope;
import io.redtier.operator.usage.eviction.NodeEvictor;
import io.redtier.operator.usage.eviction.ValueKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import redis.clients.jedis.Jedis;

/** Runs the operator's evictor for one cache, at the pace that the evictor chooses. To be closed. */
final class RunningEvictor implements EvictionScope, AutoCloseable {

    static final EvictableCache CACHE = new EvictableCache(
            new Owner(new Owner.PolicyName("CachePolicy", "bench", "app"), Owner.Part.Cache, "products"), "bench:");

    private final ValueKeys keys = new ValueKeys(KeyOwners.of(Map.of(CACHE.stem(), CACHE.owner())), List.of(CACHE));
    private final AtomicLong evicted = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<Void> task;

    RunningEvictor(RedisProcess server) {
        task = CompletableFuture.runAsync(() -> evict(server), rounds -> new Thread(rounds, "evictor").start());
    }

    private void evict(RedisProcess server) {
        try (Jedis redis = server.connect()) {
            NodeEvictor evictor = new NodeEvictor(redis, this, new HashMap<>());
            Duration pause;
            do {
                pause = evictor.round();
            } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    long evictedValues() {
        return evicted.get();
    }

    @Override
    public int reservePercent() {
        return 10;
    }

    @Override
    public ValueKeys keys() {
        return keys;
    }

    @Override
    public boolean allows(EvictableCache cache) {
        return true;
    }

    @Override
    public void evicted(EvictableCache cache) {
        evicted.incrementAndGet();
    }

    @Override
    public void close() {
        closed.countDown();
        task.join();
    }
}
