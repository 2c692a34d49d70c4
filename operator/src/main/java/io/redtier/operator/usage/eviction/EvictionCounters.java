package io.redtier.operator.usage.eviction;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.operator.usage.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Counts the evicted values of each cache of one RedisCluster. Thread-safe. */
public final class EvictionCounters {

    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final Duration STEP = Duration.ofSeconds(5);

    private final MeterRegistry registry;
    private final Tags location;
    private final Map<Owner, Counter> counters = new HashMap<>();
    private final NavigableMap<Instant, Map<Owner, Long>> history = new TreeMap<>();

    public EvictionCounters(MeterRegistry registry, String namespace, String name) {
        this.registry = registry;
        this.location = Tags.of("rediscluster_namespace", namespace, "rediscluster", name);
    }

    /** Starts the series of new caches at 0, and removes the series of all other caches. */
    public synchronized void show(Set<Owner> caches) {
        List.copyOf(counters.keySet()).stream()
                .filter(cache -> !caches.contains(cache))
                .forEach(cache -> registry.remove(counters.remove(cache)));
        history.values().forEach(totals -> totals.keySet().retainAll(caches));
        caches.forEach(cache -> counters.computeIfAbsent(cache, this::register));
    }

    public synchronized void increment(Owner cache) {
        Optional.ofNullable(counters.get(cache)).ifPresent(Counter::increment);
    }

    /** Returns the counts of about the last minute. Call it regularly. */
    public synchronized Map<Owner, Long> lastMinute(Instant now) {
        Map<Owner, Long> counts = totals();
        history.headMap(now.minus(WINDOW)).clear();
        if (history.isEmpty() || !now.isBefore(history.lastKey().plus(STEP))) {
            history.put(now, new HashMap<>(counts));
        }
        Map<Owner, Long> earlier = history.firstEntry().getValue();
        counts.replaceAll((cache, total) -> total - earlier.getOrDefault(cache, 0L));
        return counts;
    }

    private Map<Owner, Long> totals() {
        Map<Owner, Long> totals = new HashMap<>();
        counters.forEach((cache, counter) -> totals.put(cache, (long) counter.count()));
        return totals;
    }

    private Counter register(Owner cache) {
        return registry.counter(
                "redtier.policy.evicted.values",
                location.and(
                        "namespace", cache.policy().namespace(),
                        "name", cache.policy().name(),
                        "cache", cache.name()));
    }
}
