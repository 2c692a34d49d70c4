package io.redtier.runtime.entry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.concurrent.atomic.LongAdder;

/** Counts without the entry's composite registry, whose counters cost about as much as a hit in the near cache. Thread-safe. */
public final class DirectCounter {
    private static final Counter UNPUBLISHED = new CompositeMeterRegistry().counter("unpublished");

    private final String name;
    /** The overloads for {@code Tags} are missing in the Micrometer of Spring Boot 3. */
    private final String[] tags;

    private final LongAdder sum = new LongAdder();
    /** The entry's other meters also bypass the filters of an application's composite, and reach only its members. */
    private final CompositeMeterRegistry bridge = new CompositeMeterRegistry();
    /** A {@link Counter}, because programs look the meter up by this type. */
    private volatile Counter published = UNPUBLISHED;

    DirectCounter(String name, String... tags) {
        this.name = name;
        this.tags = tags;
    }

    public void add(int times) {
        sum.add(times);
        published.increment(times);
    }

    /** Returns the count of this instance since the entry was last published. */
    public long count() {
        return sum.sum();
    }

    void attach(MeterRegistry application, MeterRegistry reported) {
        sum.reset();
        FunctionCounter.builder(name, sum, LongAdder::sum).tags(tags).register(reported);
        published = (application instanceof CompositeMeterRegistry ? bridge.add(application) : application)
                .counter(name, tags);
    }

    void detach(MeterRegistry application) {
        bridge.remove(application);
        // Micrometer warns if a composite has meters when it gets a member.
        bridge.clear();
        published = UNPUBLISHED;
    }
}
