package io.redtier.compiler.advice;

import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.TtlPrediction;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.recording.format.CacheSample.Totals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Predicts what other TTLs would do for one cache. It estimates the misses from the sample and divides by the exact number of
 * reads, because a few hot keys would dominate the hit rate of the sample. Pure.
 */
final class TtlAdvisor {
    /** The first TTL of a recording only fills the replayed cache. */
    static final int MIN_TTLS_PER_RECORDING = 3;

    private static final int MIN_READS = 200;
    private static final int MIN_SAMPLED_KEYS = 30;

    /** In percentage points, for two standard errors of a prediction, and for the difference to the measured hit rate. */
    private static final double MAX_ERROR = 5;

    private static final Duration MIN_TTL = Duration.ofMillis(100);
    private static final Duration MAX_TTL = Duration.ofHours(99_999);

    private final CacheEntry cache;
    private final Traffic traffic;
    private final SampledCache sample;

    private TtlAdvisor(String name, CacheEntry cache, Traffic traffic) {
        this.cache = cache;
        this.traffic = traffic;
        this.sample = SampledCache.of(traffic.cache(name), traffic.micros());
    }

    static CacheAdvice advise(String name, CacheEntry cache, Traffic traffic) {
        CacheAdvice advice = new TtlAdvisor(name, cache, traffic).advise();
        advice.setName(name);
        return advice;
    }

    /** Returns the prediction for the current TTL if the measurement confirms it, or else null. */
    static TtlPrediction confirmed(CacheAdvice advice) {
        TtlPrediction current = current(advice);
        return current != null && Math.abs(current.getHitRatePercent() - advice.getHitRatePercent()) <= MAX_ERROR
                ? current
                : null;
    }

    private static TtlPrediction current(CacheAdvice advice) {
        return advice.getPredictions() == null
                ? null
                : advice.getPredictions().stream()
                        .filter(one -> one.getTtl().equals(advice.getTtl()) && one.getUnknown() == null)
                        .findFirst()
                        .orElse(null);
    }

    private CacheAdvice advise() {
        long end = traffic.micros();
        CacheAdvice advice = new CacheAdvice();
        // The document of a suspended policy does not have the TTL of the spec.
        advice.setTtl(cache.suspended() ? null : Durations.format(cache.ttl()));
        advice.setReads(Math.round(sample.total(Totals::reads, 0, Long.MAX_VALUE)));
        advice.setSamplePercent(Tables.percent(sample.share()));
        long from = Math.min(micros(cache.ttl()), end / MIN_TTLS_PER_RECORDING);
        double reads = sample.total(Totals::reads, from, end);
        advice.setHitRatePercent(reads > 0 ? Tables.percent(sample.total(Totals::hits, from, end) / reads) : null);
        List<String> notes = new ArrayList<>();
        String blocker = blocker(reads);
        if (blocker != null) {
            notes.add("No prediction: " + blocker + ".");
        } else {
            advice.setPredictions(candidates().stream().map(this::predict).toList());
            if (current(advice) != null && confirmed(advice) == null) {
                notes.add(
                        "The replay of the current TTL differs from the measured hit rate, so the predictions are unreliable."
                                + " Loads may have failed, or the cache or its policy may have changed; record again.");
            }
        }
        if (traffic.isComplete()) {
            MissingInvalidations missing = MissingInvalidations.find(sample.keys(), cache, end);
            advice.setComparedReloads(missing.compared());
            advice.setChangedReloads(missing.changed());
            if (missing.changed() > 0) {
                advice.setMaxStaleness(
                        Durations.format(Duration.ofSeconds((missing.maxStalenessMicros() + 999_999) / 1_000_000)));
            }
        }
        advice.setNotes(notes.isEmpty() ? null : notes);
        return advice;
    }

    private String blocker(double reads) {
        if (cache.suspended() || cache.overBudget() != null) {
            return "the cache stores nothing while its policy is suspended or its namespace is over budget";
        }
        if (traffic.evictions() == Traffic.Evictions.SOME) {
            return "Redis evicted keys or restarted during the recording, so values did not live for their TTL; give Redis more"
                    + " memory or shorten a TTL, and record again";
        }
        if (reads < MIN_READS) {
            return "too few reads; record for longer, or at a busier time";
        }
        return sample.share() < 1 && sample.keys().size() < MIN_SAMPLED_KEYS
                ? "the events of too few keys fit into the recording; record for a shorter time"
                : null;
    }

    private List<Duration> candidates() {
        return Tables.EIGHTHS.stream()
                .map(eighths -> Duration.ofMillis(cache.ttl().toMillis() * eighths / 8))
                .filter(ttl -> ttl.equals(cache.ttl()) || (ttl.compareTo(MIN_TTL) >= 0 && ttl.compareTo(MAX_TTL) <= 0))
                .toList();
    }

    private TtlPrediction predict(Duration ttl) {
        TtlPrediction prediction = new TtlPrediction();
        prediction.setTtl(Durations.format(ttl));
        long from = micros(ttl);
        long end = traffic.micros();
        if (from > end / MIN_TTLS_PER_RECORDING) {
            prediction.setUnknown(
                    ttl.toMinutes() > 8 * 60
                            ? "too long for any recording"
                            : "needs a recording of " + Durations.format(ttl.multipliedBy(MIN_TTLS_PER_RECORDING)));
            return prediction;
        }
        KeyReplay.Settings settings = new KeyReplay.Settings(
                from,
                micros(cache.ttl()),
                cache.ttlJitterPercent() / 100.0,
                refreshShare(),
                end,
                sample.typicalValue());
        List<KeyReplay.Outcome> outcomes = sample.keys().stream()
                .map(events -> KeyReplay.run(events, settings))
                .toList();
        double weight = sample.weight();
        double reads = sample.total(Totals::reads, from, end);
        double[] misses =
                outcomes.stream().mapToDouble(KeyReplay.Outcome::misses).toArray();
        if (reads < MIN_READS || 100 * 2 * weight * standardError(misses) / reads > MAX_ERROR) {
            prediction.setUnknown("too few events");
            return prediction;
        }
        double uncached = sample.total(Totals::uncached, from, end);
        double loads =
                weight * outcomes.stream().mapToDouble(KeyReplay.Outcome::loads).sum() + uncached;
        prediction.setHitRatePercent(
                Tables.percent(1 - (weight * Arrays.stream(misses).sum() + uncached) / reads));
        prediction.setLoadsPerMinute(Math.round(loads * 60e6 / (double) (end - from)));
        if (settings.typical().bytes() > 0) {
            prediction.setMemoryBytes(Math.round(weight
                    * outcomes.stream().mapToDouble(KeyReplay.Outcome::bytes).sum()));
        }
        return prediction;
    }

    /** Of the sum of the sampled misses. The part that is proportional to the recorded loads is known exactly. */
    private double standardError(double[] misses) {
        double[] loads = sample.loads();
        double allLoads = Arrays.stream(loads).sum();
        double ratio = allLoads == 0 ? 0 : Arrays.stream(misses).sum() / allLoads;
        double squares = 0;
        for (int i = 0; i < misses.length; i++) {
            squares += Math.pow(misses[i] - ratio * loads[i], 2);
        }
        return Math.sqrt((1 - sample.share()) * squares);
    }

    /** The threshold of refresh-ahead keeps its proportion to the TTL. */
    private double refreshShare() {
        return cache.strategy() == CacheEntry.Strategy.RefreshAhead
                ? (double) cache.refreshAhead().threshold().toMillis()
                        / (double) cache.ttl().toMillis()
                : 0;
    }

    private static long micros(Duration duration) {
        return duration.toMillis() * 1_000;
    }
}
