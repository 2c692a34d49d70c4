package io.redtier.runtime.cache.handle;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.WarmUp;
import io.redtier.runtime.WarmUp.Outcome;
import io.redtier.runtime.WarmUpKeys;
import io.redtier.runtime.cache.BatchSizer;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.SnapshotSource;
import io.redtier.runtime.cache.fill.LeasedLoad;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up a cache when processes start. One process does it under a lease; then a marker keeps the others from
 * repeating it while the loaded values live.
 *
 * @param name      the cache
 * @param snapshots gives the current policy
 * @param cache     which is filled
 * @param keys      which to load
 * @param loader    loads them
 */
record WarmUpRun<T>(
        String name,
        SnapshotSource<T> snapshots,
        PolicyCache<T> cache,
        WarmUpKeys keys,
        BulkCacheLoader<? extends T> loader)
        implements Callable<WarmUp> {
    private static final Logger LOG = LoggerFactory.getLogger(WarmUpRun.class);
    private static final Script ACQUIRE = Script.load("cache_turn");
    private static final Script PROLONG = Script.load("compare_and_expire");
    private static final Script RELEASE = Script.load("compare_and_delete");
    private static final Duration LEASE = Duration.ofMinutes(1);
    private static final long PAUSE_MILLIS = 500;

    /** Waits for the policy and for Redis until it is interrupted. */
    @Override
    public WarmUp call() throws Exception {
        // A failed attempt may leave its lease, which the next attempt must recognize.
        String owner = CacheSnapshot.newOwner();
        while (true) {
            CacheSnapshot<T> snapshot = snapshots.current();
            try {
                if (snapshot != null) {
                    return snapshot.policy().hasWarmUp() ? under(snapshot, owner) : new WarmUp(Outcome.OFF, 0, 0);
                }
            } catch (RedisUnavailableException e) {
                LOG.debug("the warm-up of cache \"{}\" is waiting for Redis", name, e);
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    private WarmUp under(CacheSnapshot<T> snapshot, String owner) throws Exception {
        String key = KeySchema.warmUpKey(snapshot.policy().keyPrefix(), name);
        if (!ScriptValues.isOne(eval(snapshot, ACQUIRE, List.of(key), owner, millis(LEASE)))) {
            return new WarmUp(Outcome.ELSEWHERE, 0, 0);
        }
        boolean done = false;
        try {
            WarmUp result = fill(snapshot.policy().warmUp().limit());
            done = true;
            eval(
                    snapshot,
                    PROLONG,
                    List.of(key),
                    owner,
                    millis(snapshot.policy().ttl()));
            LOG.info(
                    "cache \"{}\" is warmed up: {} values loaded, {} already cached",
                    name,
                    result.loaded(),
                    result.present());
            return result;
        } finally {
            if (!done) {
                LeasedLoad.uninterrupted(() -> eval(snapshot, RELEASE, List.of(key), owner));
            }
        }
    }

    private WarmUp fill(int limit) throws Exception {
        Collection<String> top = keys.top(limit);
        List<String> chosen = top.stream().limit(limit).toList();
        List<Lookup<T>> lookups = new ArrayList<>();
        for (List<String> batch : BatchSizer.split(chosen.stream().distinct().toList())) {
            // The read borrows this slot, and so holds no leases while it waits for callers.
            Load idle = snapshots.origin().loads().awaitIdle();
            try {
                lookups.addAll(idle.call(() -> cache.getAll(batch, loader)).values());
            } finally {
                idle.abandon();
            }
        }
        int present = (int) lookups.stream().filter(Lookup::isHit).count();
        int loaded = (int) lookups.stream()
                .filter(lookup -> lookup.source() == Lookup.Source.LOADED)
                .count();
        return new WarmUp(Outcome.DONE, loaded, present);
    }

    private static String millis(Duration time) {
        return Long.toString(time.toMillis());
    }

    private static Object eval(CacheSnapshot<?> snapshot, Script script, List<String> keys, String... arguments) {
        return snapshot.redis()
                .eval(
                        script,
                        keys,
                        Arrays.stream(arguments)
                                .map(argument -> argument.getBytes(StandardCharsets.UTF_8))
                                .toList(),
                        Repeat.SAFE);
    }
}
