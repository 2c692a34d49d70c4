package io.redtier.operator.policy.queues;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.operator.policy.publish.Backlogs;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The series of one policy's queues and write-behind caches. An entry that cannot be read has no series. Not thread-safe. */
final class BacklogMetrics {
    private static final String DELETED = "redtier.policy.queue.deleted.dead.letters";

    private final MeterRegistry registry;
    private final Tags policy;
    private final Map<Series, Shown> shown = new HashMap<>();

    private record Series(String name, Tags tags) {}

    private record Shown(Meter meter, AtomicLong value) {}

    BacklogMetrics(MeterRegistry registry, PolicyId id) {
        this.registry = registry;
        this.policy = Tags.of("namespace", id.namespace(), "name", id.name());
    }

    void update(Backlogs backlogs) {
        Map<Series, Long> values = new HashMap<>();
        backlogs.queues().forEach((name, jobs) -> {
            Tags tags = policy.and("queue", name);
            Map.of("waiting", jobs.waiting(), "running", jobs.running(), "delayed", jobs.delayed(), "dead", jobs.dead())
                    .forEach((state, count) ->
                            values.put(new Series("redtier.policy.queue.jobs", tags.and("state", state)), count));
            values.put(new Series("redtier.policy.queue.age.seconds", tags), jobs.ageMillis() / 1000);
            values.put(
                    new Series("redtier.policy.queue.paused", tags),
                    backlogs.part().queues().get(name).paused() ? 1L : 0L);
            values.put(new Series("redtier.policy.queue.throttled", tags), jobs.throttled() ? 1L : 0L);
            values.put(new Series(DELETED, tags), jobs.deleted());
        });
        backlogs.writeBehind().forEach((name, changes) -> {
            Tags tags = policy.and("cache", name);
            Map.of("pending", changes.pending(), "dead", changes.dead())
                    .forEach((state, count) -> values.put(
                            new Series("redtier.policy.write.behind.changes", tags.and("state", state)), count));
            values.put(new Series("redtier.policy.write.behind.age.seconds", tags), changes.ageMillis() / 1000);
        });
        show(values);
    }

    void clear() {
        show(Map.of());
    }

    private void show(Map<Series, Long> values) {
        shown.forEach((series, one) -> {
            if (!values.containsKey(series)) {
                registry.remove(one.meter());
            }
        });
        shown.keySet().retainAll(values.keySet());
        values.forEach((series, value) -> shown.computeIfAbsent(series, absent -> register(series, value))
                .value()
                .set(value));
    }

    private Shown register(Series series, long first) {
        AtomicLong value = new AtomicLong(first);
        Meter meter = series.name().equals(DELETED)
                ? FunctionCounter.builder(series.name(), value, AtomicLong::get)
                        .tags(series.tags())
                        .register(registry)
                : Gauge.builder(series.name(), value, AtomicLong::get)
                        .tags(series.tags())
                        .register(registry);
        return new Shown(meter, value);
    }
}
