package io.redtier.sample.page;

import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.redtier.sample.page.OwnFigures.InstanceFigures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Reads what this process has counted out of its meters: those of Redtier's library, and the page's own. */
final class MeterReader {
    private static final String LIBRARY = "redtier.";

    private final Map<String, Map<String, Map<String, Double>>> figures = new TreeMap<>();

    private MeterReader() {}

    /** As {@link InstanceFigures#meters} describes it; of a timer the count and, as {@code ... seconds}, the time. */
    static Map<String, Map<String, Map<String, Double>>> read(MeterRegistry registry) {
        MeterReader reader = new MeterReader();
        for (Meter meter : leafOf(registry).getMeters()) {
            String name = meter.getId().getName();
            if (name.startsWith(LIBRARY) || name.equals(ReadTimes.METER)) {
                reader.add(meter);
            }
        }
        return reader.figures;
    }

    /** Registries within others get their meters directly, past those around them. Each leaf has all of them. */
    private static MeterRegistry leafOf(MeterRegistry registry) {
        return registry instanceof CompositeMeterRegistry composite
                ? composite.getRegistries().stream()
                        .findFirst()
                        .map(MeterReader::leafOf)
                        .orElse(registry)
                : registry;
    }

    private void add(Meter meter) {
        // The library tags what it counts by the name of the cache, lock, limit or queue, and most of it by a result.
        List<Tag> tags = meter.getId().getTags();
        String result = valueOf(tags, true, "count");
        if (meter instanceof Timer timer) {
            add(meter, tags, result, timer.count());
            add(meter, tags, result + " seconds", timer.totalTime(TimeUnit.SECONDS));
        } else if (meter instanceof TimeGauge gauge) {
            add(meter, tags, "seconds", gauge.value(TimeUnit.SECONDS));
        } else {
            for (Measurement measurement : meter.measure()) {
                add(meter, tags, result, measurement.getValue());
            }
        }
    }

    private void add(Meter meter, List<Tag> tags, String result, double value) {
        if (value != 0 && Double.isFinite(value)) {
            figures.computeIfAbsent(meter.getId().getName(), name -> new TreeMap<>())
                    .computeIfAbsent(valueOf(tags, false, ""), name -> new TreeMap<>())
                    .merge(result, value, Double::sum);
        }
    }

    private static String valueOf(List<Tag> tags, boolean result, String otherwise) {
        return tags.stream()
                .filter(tag ->
                        result == (tag.getKey().equals("result") || tag.getKey().equals("state")))
                .map(Tag::getValue)
                .findFirst()
                .orElse(otherwise);
    }
}
