package io.redtier.runtime.recording;

import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import io.redtier.runtime.recording.format.CacheSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Records the events of the keys whose {@link KeyOrder position} is below a threshold, and lowers the threshold when its memory is full (as in
 * Waldspurger et al., "Efficient MRC Construction with SHARDS", FAST 2015). Any thread may call {@link #note} and
 * {@link #stored}; the other methods belong to the thread that drains the inbox.
 */
final class CacheRecorder {
    /** Only the first read of a key in each such part of the TTL is kept, so that a hot key takes little memory. */
    private static final int PARTS_PER_TTL = 128;

    private final KeyedHash hash;
    private final KeyOrder order;
    private final LongSupplier micros;
    private final Inbox inbox;
    private final int capacity;
    private final long partMicros;
    private final AtomicLongArray recent;
    private final LongAdder reads = new LongAdder();
    private final LongAdder loads = new LongAdder();
    private final LongAdder uncached = new LongAdder();
    private final List<CacheEvent> events = new ArrayList<>();
    private final List<CacheSample.Totals> totals = new ArrayList<>();
    private long initialHits;
    private volatile long threshold = Long.MAX_VALUE;

    /** @param micros the time since the start of the recording */
    CacheRecorder(Duration ttl, int capacity, KeyedHash hash, LongSupplier micros, Inbox inbox) {
        this.hash = hash;
        this.order = new KeyOrder(hash);
        this.micros = micros;
        this.inbox = inbox;
        this.capacity = capacity;
        this.partMicros = Math.max(1, ttl.toMillis() * 1_000 / PARTS_PER_TTL);
        this.recent = new AtomicLongArray(Integer.highestOneBit(Math.max(2, capacity)));
    }

    void note(String name, Kind kind) {
        if (kind == Kind.READ) {
            reads.increment();
        } else if (kind == Kind.UNCACHED) {
            uncached.increment();
        }
        if (order.lowerBound(name) <= threshold) {
            noteIfSampled(order.position(name), kind);
        }
    }

    private void noteIfSampled(long key, Kind kind) {
        if (key <= threshold) {
            long now = micros.getAsLong();
            if (kind == Kind.INVALIDATION || isFirstInPart(key + kind.ordinal(), now)) {
                offer(new CacheEvent(key, now, kind, null));
            }
        }
    }

    /** A race or a shared slot only keeps one more event. */
    private boolean isFirstInPart(long id, long now) {
        int slot = (int) id & (recent.length() - 1);
        long token = id + (now / partMicros << Integer.SIZE);
        if (recent.getOpaque(slot) == token) {
            return false;
        }
        recent.setOpaque(slot, token);
        return true;
    }

    void stored(String name, Kind kind, Supplier<CacheEvent.Value> described) {
        if (kind == Kind.LOAD) {
            loads.increment();
        }
        long key = order.position(name);
        if (key <= threshold) {
            CacheEvent.Value value = described.get();
            CacheEvent.Value keyed = new CacheEvent.Value(
                    value.bytes(),
                    (int) hash.of(key + " " + value.digest()),
                    (int) hash.of(key + "/" + value.version()),
                    value.maxTtlMillis(),
                    value.loadMillis());
            offer(new CacheEvent(key, Math.max(0, micros.getAsLong() - 1_000L * value.loadMillis()), kind, keyed));
        }
    }

    private void offer(CacheEvent event) {
        inbox.offer(() -> add(event));
    }

    private void add(CacheEvent event) {
        if (event.key() <= threshold) {
            events.add(event);
        }
        while (events.size() > capacity) {
            long lower = threshold / 5 * 4;
            threshold = lower;
            events.removeIf(kept -> kept.key() >= lower);
        }
    }

    /** @param hits of the cache since the instance started */
    void countTotals(long hits) {
        if (totals.isEmpty()) {
            initialHits = hits;
        }
        totals.add(new CacheSample.Totals(
                micros.getAsLong(), reads.sum(), Math.max(0, hits - initialHits), uncached.sum()));
    }

    boolean isUsed() {
        return reads.sum() > 0 || threshold < Long.MAX_VALUE || !events.isEmpty();
    }

    CacheSample sample(String name) {
        return new CacheSample(name, threshold, loads.sum(), totals, events);
    }
}
