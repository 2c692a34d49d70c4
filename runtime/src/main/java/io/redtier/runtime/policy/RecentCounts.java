package io.redtier.runtime.policy;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Meter.Type;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.InstanceReport.LimitCounts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Counts what the meters of a registry gained in about the last minute. Thread-safe. */
public final class RecentCounts {
    private static final long WINDOW = Duration.ofMinutes(1).toNanos();
    /** Interval of the snapshots, a few per minute. */
    private static final long STEP = Duration.ofSeconds(9).toNanos();

    private static final Set<String> HITS = Set.of("hit", "negative_hit", "near_hit", "stale");
    private static final Set<String> MISSES = Set.of("load", "bulk_miss", "bypass", "shared", "rejected");
    private static final Set<String> SKIPPED = Set.of("no_memory", "over_budget");

    private final MeterRegistry registry;
    private final LongSupplier nanoTime;
    private final Deque<Snapshot> earlier = new ArrayDeque<>();
    private final RejectedKeys rejectedKeys;
    private final Map<String, HotKeys> hotKeys = new ConcurrentHashMap<>();
    private final Map<String, HotKeys> withheldBy = new ConcurrentHashMap<>();

    /**
     * @param registry has the library's meters and keeps what they count, as a {@code SimpleMeterRegistry} does
     * @param nanoTime a monotonic clock, ns
     */
    public RecentCounts(MeterRegistry registry, LongSupplier nanoTime) {
        this.registry = registry;
        this.nanoTime = nanoTime;
        this.rejectedKeys = new RejectedKeys(nanoTime);
        earlier.add(new Snapshot(nanoTime.getAsLong(), Map.of()));
    }

    /** Counts rejected subjects. */
    public RejectedKeys rejectedKeys() {
        return rejectedKeys;
    }

    /** Returns the counter of the keys that are read in a cache. */
    HotKeys hotKeys(String cache) {
        return hotKeys.computeIfAbsent(cache, name -> new HotKeys(nanoTime));
    }

    /** Returns the counter of the request headers that keep responses out of a cache. */
    HotKeys withheldBy(String cache) {
        return withheldBy.computeIfAbsent(cache, name -> new HotKeys(nanoTime));
    }

    /** Drops the counted keys and headers of all other caches. */
    public void retainCaches(Set<String> caches) {
        hotKeys.keySet().retainAll(caches);
        withheldBy.keySet().retainAll(caches);
    }

    /** Returns the hits of a cache since the instance started. */
    long totalHits(String cache) {
        return total(registry.find("redtier.cache.calls").tag("cache", cache).tag("result", HITS::contains));
    }

    /** Counts since the start, because any cache can have a minute without loads. */
    private boolean hasPutsOnly(String cache) {
        return total(registry.find("redtier.cache.puts").tag("cache", cache)) > 0
                && total(registry.find("redtier.cache.calls")
                                .tag("cache", cache)
                                .tag("result", "load"))
                        == 0;
    }

    private static long total(Search counters) {
        return Math.round(counters.meters().stream()
                .mapToDouble(meter -> meter.measure().iterator().next().getValue())
                .sum());
    }

    /** By name. */
    synchronized Map<String, CacheCounts> caches() {
        Map<String, CacheCounts> caches = new TreeMap<>();
        gains("redtier.cache.calls").forEach((counter, gain) -> {
            String result = counter.result();
            caches.merge(
                    counter.name(),
                    new CacheCounts(
                            HITS.contains(result) ? gain : 0,
                            MISSES.contains(result) ? gain : result.equals("refresh") ? -gain : 0,
                            result.equals("load") ? gain : 0,
                            result.equals("stampede_averted") ? gain : 0,
                            result.equals("withheld") ? gain : 0,
                            Map.of(),
                            Map.of(),
                            0,
                            result.equals("shared") ? gain : 0,
                            result.equals("rejected") ? gain : 0,
                            result.equals("stale") ? gain : 0,
                            SKIPPED.contains(result) ? gain : 0,
                            false),
                    CacheCounts::plus);
        });
        // Loads of a refresh follow no miss; a refresh under way is not counted yet.
        caches.replaceAll((name, counts) -> new CacheCounts(
                counts.hits(),
                Math.max(0, counts.misses()),
                counts.loads(),
                counts.stampedesAverted(),
                counts.withheld(),
                withheldBy(name).top(),
                hotKeys(name).top(),
                loadsInFlight(name),
                counts.sharedLoads(),
                counts.rejectedLoads(),
                counts.staleReads(),
                counts.skippedValues(),
                hasPutsOnly(name)));
        return caches;
    }

    private long loadsInFlight(String cache) {
        Gauge running =
                registry.find("redtier.cache.loads.running").tag("cache", cache).gauge();
        return running == null ? 0 : Math.round(running.value());
    }

    /** By name. */
    synchronized Map<String, LimitCounts> limits() {
        Map<String, LimitCounts> limits = new TreeMap<>();
        gains("redtier.limit.decisions").forEach((counter, gain) -> {
            String result = counter.result();
            limits.merge(
                    counter.name(),
                    new LimitCounts(
                            result.equals("allowed") ? gain : 0,
                            result.equals("rejected") ? gain : 0,
                            result.equals("shadow_rejected") ? gain : 0,
                            Map.of()),
                    LimitCounts::plus);
        });
        rejectedKeys
                .top()
                .forEach((limit, keys) ->
                        limits.computeIfPresent(limit, (name, counts) -> counts.plus(new LimitCounts(0, 0, 0, keys))));
        return limits;
    }

    private Map<Counter, Long> gains(String meter) {
        Snapshot now = new Snapshot(nanoTime.getAsLong(), read());
        while (earlier.size() > 1 && now.at() - earlier.peekFirst().at() > WINDOW) {
            earlier.removeFirst();
        }
        Map<Counter, Long> before = earlier.peekFirst().counts();
        if (now.at() - earlier.peekLast().at() >= STEP) {
            earlier.addLast(now);
        }
        Map<Counter, Long> gains = new HashMap<>();
        now.counts().forEach((counter, count) -> {
            if (counter.meter().equals(meter)) {
                long earlierCount = before.getOrDefault(counter, 0L);
                // The meters of an entry that was removed start again at 0.
                gains.put(counter, count < earlierCount ? count : count - earlierCount);
            }
        });
        return gains;
    }

    private Map<Counter, Long> read() {
        Map<Counter, Long> counts = new HashMap<>();
        for (Meter meter : registry.getMeters()) {
            String result = meter.getId().getTag("result");
            String cache = meter.getId().getTag("cache");
            String name = cache == null ? meter.getId().getTag("limit") : cache;
            if (meter.getId().getType() == Type.COUNTER && result != null && name != null) {
                for (Measurement measurement : meter.measure()) {
                    counts.put(new Counter(meter.getId().getName(), name, result), Math.round(measurement.getValue()));
                }
            }
        }
        return counts;
    }

    private record Counter(String meter, String name, String result) {}

    private record Snapshot(long at, Map<Counter, Long> counts) {}
}
