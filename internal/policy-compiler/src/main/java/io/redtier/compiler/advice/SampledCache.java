package io.redtier.compiler.advice;

import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheSample;
import io.redtier.runtime.recording.format.CacheSample.Totals;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The events of one cache from all instances. Immutable.
 *
 * @param share the fraction of all keys that every instance has recorded
 * @param keys  the events of each such key, in the order of time
 */
record SampledCache(List<CacheSample> samples, double share, List<List<CacheEvent>> keys) {

    static SampledCache of(List<CacheSample> samples, long durationMicros) {
        long threshold =
                samples.stream().mapToLong(CacheSample::threshold).min().orElse(Long.MAX_VALUE);
        return new SampledCache(
                samples,
                (double) threshold / (double) Long.MAX_VALUE,
                List.copyOf(samples.stream()
                        .flatMap(sample -> sample.events().stream())
                        .filter(event -> event.key() <= threshold && event.micros() <= durationMicros)
                        .sorted(Comparator.comparingLong(CacheEvent::micros))
                        .collect(Collectors.groupingBy(CacheEvent::key, TreeMap::new, Collectors.toList()))
                        .values()));
    }

    /** Returns an exact count of all instances between two times. */
    double total(ToLongFunction<Totals> count, long from, long to) {
        return samples.stream()
                .mapToDouble(sample -> at(sample.totals(), count, to) - at(sample.totals(), count, from))
                .sum();
    }

    private static double at(List<Totals> totals, ToLongFunction<Totals> count, long micros) {
        Totals before = new Totals(0, 0, 0, 0);
        for (Totals next : totals) {
            if (next.micros() > micros) {
                double part = (double) (micros - before.micros()) / (double) (next.micros() - before.micros());
                return (double) count.applyAsLong(before)
                        + part * (double) (count.applyAsLong(next) - count.applyAsLong(before));
            }
            before = next;
        }
        return (double) count.applyAsLong(before);
    }

    /** Returns the recorded loads of each key. */
    double[] loads() {
        return keys.stream()
                .mapToDouble(events -> (double) events.stream()
                        .filter(event -> event.kind() == CacheEvent.Kind.LOAD)
                        .count())
                .toArray();
    }

    /**
     * Returns how many keys each sampled key stands for. The exact number of loads corrects for a sample that happens to be large
     * or small, but only within three standard errors: a larger difference comes from a few unusual keys.
     */
    double weight() {
        double sum = 0;
        double squares = 0;
        for (double loads : loads()) {
            sum += loads;
            squares += loads * loads;
        }
        if (sum == 0) {
            return 1 / share;
        }
        double error = 3 * Math.sqrt((1 - share) * squares);
        double exact = samples.stream().mapToDouble(CacheSample::loads).sum();
        return Math.max((sum - error) / share, Math.min((sum + error) / share, exact)) / sum;
    }

    /** Returns a value of the average size, or of size 0 if none was recorded. */
    CacheEvent.Value typicalValue() {
        double bytes = keys.stream()
                .flatMap(events -> events.stream()
                        .map(CacheEvent::value)
                        .filter(Objects::nonNull)
                        .limit(1))
                .mapToInt(CacheEvent.Value::bytes)
                .average()
                .orElse(0);
        return new CacheEvent.Value((int) bytes, 0, 0, CacheEvent.Value.NO_MAX_TTL, 0);
    }
}
