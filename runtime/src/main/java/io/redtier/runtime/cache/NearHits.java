package io.redtier.runtime.cache;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the near hits of one instance without its composite registry, whose counters cost about as much as the hit itself.
 * Thread-safe.
 */
public final class NearHits {

    private final MeterRegistry published;
    private final MeterRegistry reported;
    private final Map<String, Count> counts = new ConcurrentHashMap<>();

    /**
     * @param application the application's registry, which several instances may share
     * @param reported    the registry of this instance's reports to the operator
     */
    public NearHits(MeterRegistry application, MeterRegistry reported) {
        // The instance's other meters also bypass the filters of a composite, and reach only its members.
        this.published = application instanceof CompositeMeterRegistry
                ? new CompositeMeterRegistry().add(application)
                : application;
        this.reported = reported;
    }

    /**
     * The near hits of one cache.
     *
     * @param counter in the application's registry, where programs look the meter up by this type
     */
    record Count(LongAdder hits, Counter counter) {

        void add(int times) {
            hits.add(times);
            counter.increment(times);
        }
    }

    Count of(String cache) {
        return counts.computeIfAbsent(cache, this::register);
    }

    private Count register(String cache) {
        // The overloads for Tags are missing in the Micrometer of Spring Boot 3.
        String[] tags = {"cache", cache, "result", "near_hit"};
        LongAdder hits = new LongAdder();
        FunctionCounter.builder(CacheMeters.CALLS, hits, LongAdder::sum)
                .tags(tags)
                .register(reported);
        return new Count(hits, published.counter(CacheMeters.CALLS, tags));
    }
}
