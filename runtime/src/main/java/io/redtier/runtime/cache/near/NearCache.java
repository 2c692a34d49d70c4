package io.redtier.runtime.cache.near;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Sized;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.tag.EntryTags;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps values of one cache in the memory of this process. They are served only while a subscription delivers
 * invalidations; a value that was read from Redis before an invalidation is not stored after it. Thread-safe.
 */
public final class NearCache<T> {
    /** Counters of invalidations, shared by keys with the same hash; a power of two. */
    private static final int COUNTERS = 1024;
    /** Bytes of a {@link Sized} value that count as one entry. */
    private static final int SHARE = 4096;
    /** Bytes that an entry takes in addition to its key and its value. */
    private static final int OVERHEAD = 320;

    private static final long CLOCK_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Cache<String, Entry<T>> entries;
    private final Ticker ticker;
    /** Caffeine's clock, so that a hit reads the real one only once. It may lag, because Caffeine's expiry only frees memory. */
    private final AtomicLong recentTime;

    private final long ttlNanos;
    private final long keptNanos;
    private final Consumer<String> others;
    private final AtomicLongArray changes = new AtomicLongArray(COUNTERS);
    private final NearCacheBudget budget;
    private final AtomicLong bytes = new AtomicLong();
    private volatile long gaps;
    private volatile boolean enabled;

    /**
     * @param maxEntries how many values are kept
     * @param ttl        how long a value is trusted
     * @param staleFor   how much longer it is kept for when Redis is unavailable; 0 or above
     * @param others     invalidates a key in the other near caches of this process for the same values
     */
    public NearCache(
            long maxEntries,
            Duration ttl,
            Duration staleFor,
            Ticker ticker,
            Consumer<String> others,
            NearCacheBudget budget) {
        this.others = others;
        this.budget = budget;
        this.ticker = ticker;
        this.recentTime = new AtomicLong(ticker.read());
        this.ttlNanos = ttl.toNanos();
        this.keptNanos = ttl.plus(staleFor).toNanos();
        this.entries = Caffeine.newBuilder()
                .maximumWeight(maxEntries)
                .weigher((String key, Entry<T> entry) -> weight(entry.hit().value()))
                // One expiry for all: with variable expiry Caffeine records every read.
                .expireAfterWrite(ttl.plus(staleFor))
                .ticker(recentTime::get)
                // Maintenance is short; waking a thread for it would cost each reader more.
                .executor(Runnable::run)
                .removalListener((key, entry, cause) -> count(-size(requireNonNull(key), requireNonNull(entry))))
                .build();
    }

    private static long size(String key, Entry<?> entry) {
        return OVERHEAD + 2L * key.length() + (entry.hit().value() instanceof Sized sized ? sized.bytes() : 0);
    }

    private void count(long change) {
        bytes.addAndGet(change);
        budget.count(change);
    }

    private Entry<T> counted(String key, Entry<T> entry) {
        count(size(key, entry));
        return entry;
    }

    long bytes() {
        return bytes.get();
    }

    /** Removes the value that is least likely to be read again; false if there is none. */
    boolean evictColdest() {
        Set<String> coldest =
                entries.policy().eviction().orElseThrow().coldest(1).keySet();
        entries.invalidateAll(coldest);
        return !coldest.isEmpty();
    }

    void clear() {
        entries.invalidateAll();
    }

    private static int weight(@Nullable Object value) {
        return value instanceof Sized sized ? 1 + sized.bytes() / SHARE : 1;
    }

    /**
     * A cached value.
     *
     * @param hit        ready to return, so that a hit allocates nothing
     * @param generation of the cache when it was loaded
     * @param tags       null in a cache without tags
     * @param freshUntil until when it may be served
     * @param until      until when it may be served while Redis is unavailable
     */
    public record Entry<V>(
            Lookup<V> hit, long generation, @Nullable EntryTags tags, long gaps, long freshUntil, long until) {}

    /** Detects invalidations between a read of Redis and {@link #put}. */
    public record Mark(long changes, long gaps) {}

    /** A value that may be served, or null. */
    public @Nullable Entry<T> fresh(String key, long generation) {
        long now = now();
        Entry<T> entry = entries.getIfPresent(key);
        if (entry == null || !enabled || entry.gaps() != gaps || entry.generation() < generation) {
            return null;
        }
        return now - entry.freshUntil() >= 0 ? null : entry;
    }

    /** A value that may be served while Redis is unavailable, or null. */
    public @Nullable Entry<T> stale(String key, long generation) {
        Entry<T> entry = entries.getIfPresent(key);
        return entry == null || entry.generation() < generation || now() - entry.until() >= 0 ? null : entry;
    }

    private long now() {
        long now = ticker.read();
        if (now - recentTime.get() > CLOCK_STEP_NANOS) {
            advanceTo(now);
        }
        return now;
    }

    private void advanceTo(long now) {
        recentTime.accumulateAndGet(now, (recent, next) -> next - recent > 0 ? next : recent);
    }

    /** To be taken before the read of Redis. */
    public Mark mark(String key) {
        return new Mark(changes.get(counter(key)), gaps);
    }

    /**
     * Stores a value that was read from Redis, unless the key was invalidated since the mark was taken.
     *
     * @param left remaining ttl in Redis
     */
    public void put(String key, Mark mark, Decoded<T> read, Duration left) {
        put(key, mark, read, left, Long.MAX_VALUE);
    }

    /** As above, for a value that becomes stale before it expires. */
    public void put(String key, Mark mark, Decoded<T> read, Duration left, long freshMillis) {
        long freshNanos = Math.min(ttlNanos, TimeUnit.MILLISECONDS.toNanos(freshMillis));
        if (left.isNegative() || left.isZero()) {
            return;
        }
        long now = ticker.read();
        // Otherwise Caffeine would remove the entry too early.
        advanceTo(now);
        // Within compute, as in invalidate, so that an invalidation comes before the check or after the entry.
        entries.asMap()
                .compute(
                        key,
                        (same, present) -> enabled && mark.equals(mark(key))
                                ? counted(
                                        key,
                                        new Entry<>(
                                                new Lookup<>(read.value(), Lookup.Source.NEAR_HIT),
                                                read.metadata().generation(),
                                                read.metadata().tags(),
                                                mark.gaps(),
                                                now + Math.min(freshNanos, nanos(left)),
                                                now + Math.min(keptNanos, nanos(left))))
                                : present);
        budget.enforce();
    }

    /** Saturates instead of overflowing. */
    private static long nanos(Duration time) {
        return TimeUnit.NANOSECONDS.convert(time);
    }

    public void invalidate(String key) {
        entries.asMap().compute(key, (same, present) -> {
            changes.incrementAndGet(counter(key));
            return null;
        });
    }

    public Consumer<String> others() {
        return others;
    }

    /** Invalidations arrive from now on. Drops all entries, since some may have been missed. */
    public synchronized void enable() {
        gaps++;
        entries.invalidateAll();
        enabled = true;
    }

    /** Invalidations may be missed from now on, so nothing is served. */
    public void disable() {
        enabled = false;
    }

    private static int counter(String key) {
        int hash = key.hashCode();
        return (hash ^ hash >>> 16) & COUNTERS - 1;
    }
}
