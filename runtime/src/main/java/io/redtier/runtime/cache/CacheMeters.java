package io.redtier.runtime.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.redtier.runtime.entry.DirectCounter;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.load.CacheLoads;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/** Counts hits, misses, loads and refreshes of one cache. Thread-safe. */
public final class CacheMeters {
    private static final String CALLS = "redtier.cache.calls";
    private static final String SAVED = "redtier.cache.saved";
    private static final Set<Event> HITS = EnumSet.of(Event.HIT, Event.NEGATIVE_HIT, Event.NEAR_HIT, Event.STALE);

    private final Map<Event, Counter> counters = new EnumMap<>(Event.class);
    private final DirectCounter nearHits;
    private final EntryScope registry;
    private final Timer loads;
    private final Counter puts;
    private final String cache;
    private final NotCachedReasons reasons;
    private final boolean countsHits;
    private volatile int lastLoadMillis;

    /** @param countsHits false where only the caller can tell whether a found entry is usable */
    public CacheMeters(EntryScope registry, NotCachedReasons reasons, boolean countsHits) {
        this.cache = registry.name();
        this.registry = registry;
        this.reasons = reasons;
        this.countsHits = countsHits;
        loads = registry.timer("redtier.cache.loads", "cache", cache);
        puts = registry.counter("redtier.cache.puts", "cache", cache);
        for (Event event : EnumSet.complementOf(EnumSet.of(Event.NEAR_HIT))) {
            counters.put(
                    event,
                    registry.counter(
                            CALLS, "cache", cache, "result", event.name().toLowerCase(Locale.ROOT)));
        }
        nearHits = registry.directCounter(CALLS, "cache", cache, "result", "near_hit");
        // Only the first of several handles of one cache registers it: Micrometer warns of a second gauge.
        if (registry.find(SAVED).tag("cache", cache).timeGauge() == null) {
            TimeGauge.builder(SAVED, this, TimeUnit.SECONDS, CacheMeters::savedSeconds)
                    .description("Estimated time saved at the origin: cache hits multiplied by the mean load time")
                    .tag("cache", cache)
                    .register(registry);
            registry.keep(this);
        }
    }

    /** Publishes the loads that run and wait. */
    void watch(CacheLoads cacheLoads) {
        gauge("redtier.cache.loads.running", "Loads in flight", cacheLoads, CacheLoads::running);
        gauge("redtier.cache.loads.queued", "Loads that wait because of the loadLimit", cacheLoads, CacheLoads::queued);
        gauge("redtier.cache.reads.waiting", "Reads that wait for a shared load", cacheLoads, CacheLoads::waiting);
    }

    private void gauge(String name, String description, CacheLoads cacheLoads, ToDoubleFunction<CacheLoads> value) {
        if (registry.find(name).tag("cache", cache).gauge() == null) {
            Gauge.builder(name, cacheLoads, value)
                    .description(description)
                    .tag("cache", cache)
                    .register(registry);
        }
    }

    private double savedSeconds() {
        double hits = HITS.stream()
                .mapToDouble(event -> event == Event.NEAR_HIT
                        ? nearHits.count()
                        : counters.get(event).count())
                .sum();
        return hits * loads.mean(TimeUnit.SECONDS);
    }

    /** Events; the name in lower case is the meter's tag {@code result}. */
    public enum Event {
        HIT,
        NEGATIVE_HIT,
        /** From the memory of this process. */
        NEAR_HIT,
        /** An old value, because Redis or the origin was unavailable, or another caller was reloading it. */
        STALE,
        /** A loader was called for a miss or a refresh. */
        LOAD,
        /** A key that a bulk read loads besides the first, which counts as {@link #LOAD}. */
        BULK_MISS,
        /** A miss waited for the load of another caller. */
        WAIT,
        /** A miss got the value that another caller loaded. */
        STAMPEDE_AVERTED,
        /** A loader was called without Redis, without a policy, or because another load took too long. */
        BYPASS,
        /** A miss got the outcome of another caller's load, which was not stored. */
        SHARED,
        /** A miss was not loaded because of the policy's {@code loadLimit}. */
        REJECTED,
        /** A value was neither stored nor read, since it may be private to one user. */
        WITHHELD,
        /** A loaded value was not stored, since the key was invalidated meanwhile or the lease had expired. */
        DISCARDED,
        TOO_LARGE,
        /** A value was not stored, because the namespace exceeds its memory budget. */
        OVER_BUDGET,
        /** A value was not stored, because Redis is full or has only its reserve left. */
        NO_MEMORY,
        /** A value was not stored, because it would have come back altered. */
        UNSTORABLE,
        /** A call bypassed the cache, because other instances could not recognize its key. */
        UNSTABLE_KEY,
        /** An entry was not served, because it belongs to another key or type, or is not authentic. */
        MISMATCH,
        /** A value was refreshed before it expired. */
        REFRESH,
        REFRESH_FAILED,
        /** A refresh was rejected, since too many were waiting, or callers needed the loads. */
        REFRESH_REJECTED
    }

    public void count(Event event) {
        if (countsHits || !HITS.contains(event)) {
            count(event, 1);
        }
    }

    /** Counts a result that was not cached, and reports the reason. */
    public void notCached(Event event, String reason) {
        count(event);
        report(reason);
    }

    /** Logs a problem once, and reports it for the policy's status. */
    public void report(String reason) {
        reasons.add(cache, reason);
    }

    /** Counts a load; returns its duration in ms, rounded up. */
    public int loaded(long nanos) {
        count(Event.LOAD);
        loads.record(nanos, TimeUnit.NANOSECONDS);
        lastLoadMillis = (int) Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(nanos) + 1);
        return lastLoadMillis;
    }

    /** Counts an explicit put, whether or not Redis stores its value. */
    void put() {
        puts.increment();
    }

    /** Duration of the last load; 0 before the first. */
    public int lastLoadMillis() {
        return lastLoadMillis;
    }

    public void count(Event event, int times) {
        if (event == Event.NEAR_HIT) {
            nearHits.add(times);
            return;
        }
        if (event == Event.BYPASS) {
            registry.usedWithoutPolicy();
        }
        counters.get(event).increment(times);
    }
}
