package io.redtier.runtime.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the near hits of one instance. The registries read these counts, because a Micrometer counter costs about as much as
 * the hit itself. Thread-safe.
 */
public final class NearHits {
    /**
     * The counts of all instances, by the application's registry and the cache. A registry keeps only the first function of a
     * meter, so that function must return their sum.
     */
    private static final Map<MeterRegistry, Map<String, List<LongAdder>>> SHARED = Caffeine.newBuilder()
            .weakKeys()
            .executor(Runnable::run)
            .<MeterRegistry, Map<String, List<LongAdder>>>build()
            .asMap();

    private final MeterRegistry application;
    /** Treats the application's registry as the instance's other meters do, which bypass a composite's own filters. */
    private final MeterRegistry published;

    private final MeterRegistry reported;
    private final Map<String, Count> counts = new ConcurrentHashMap<>();

    /**
     * @param application the application's registry, which several instances may share
     * @param reported    the registry of this instance's reports to the operator
     */
    public NearHits(MeterRegistry application, MeterRegistry reported) {
        this.application = application;
        this.published = new CompositeMeterRegistry().add(application);
        this.reported = reported;
    }

    /**
     * The near hits of one cache.
     *
     * @param counter null if the application's registry reads {@code hits}
     */
    record Count(LongAdder hits, Counter counter) {
        void add(int times) {
            hits.add(times);
            if (counter != null) {
                counter.increment(times);
            }
        }
    }

    /** Returns the count of a cache. The counters of the cache's other results must already be registered. */
    Count of(String cache) {
        return counts.computeIfAbsent(cache, this::register);
    }

    private Count register(String cache) {
        Tags tags = Tags.of("cache", cache, "result", "near_hit");
        LongAdder hits = new LongAdder();
        FunctionCounter.builder(CacheMeters.CALLS, hits, LongAdder::sum)
                .tags(tags)
                .register(reported);
        if (!keepsResultsApart(application, cache)) {
            return new Count(hits, published.counter(CacheMeters.CALLS, tags));
        }
        List<LongAdder> all = SHARED.computeIfAbsent(application, registry -> new ConcurrentHashMap<>())
                .computeIfAbsent(cache, name -> new CopyOnWriteArrayList<>());
        all.add(hits);
        FunctionCounter.builder(CacheMeters.CALLS, all, NearHits::sum)
                .tags(tags)
                .register(published);
        return new Count(hits, null);
    }

    private static double sum(List<LongAdder> counts) {
        return counts.stream().mapToLong(LongAdder::sum).sum();
    }

    /** Returns false if a filter merges caches or results, or if the meter exists as a counter. Only counters can be merged. */
    private static boolean keepsResultsApart(MeterRegistry registry, String cache) {
        if (registry instanceof CompositeMeterRegistry composite) {
            return composite.getRegistries().stream().allMatch(member -> keepsResultsApart(member, cache));
        }
        return registry.find(CacheMeters.CALLS).tag("cache", cache).counters().size()
                == CacheMeters.Event.values().length - 1;
    }
}
