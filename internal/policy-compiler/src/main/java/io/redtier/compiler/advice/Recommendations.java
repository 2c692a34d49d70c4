package io.redtier.compiler.advice;

import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.LimitAdvice;
import io.redtier.crds.policy.RatePrediction;
import io.redtier.crds.policy.RecommendedChange;
import io.redtier.crds.policy.TtlPrediction;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses one row of each table. Pure. */
final class Recommendations {
    /** Values that are never compared could be missing their invalidation. */
    private static final int MIN_COMPARED_RELOADS = 20;

    /** Differences in loads or rates of up to this fraction do not matter. */
    private static final double TOLERANCE = 0.1;

    private Recommendations() {}

    /**
     * Recommends the shortest TTL that halves the loads and gains more than one point of the hit rate, unless an invalidation may be
     * missing. Otherwise recommends the shortest TTL that saves a tenth of the memory, and costs at most one point and a tenth more loads.
     */
    static List<RecommendedChange> of(CacheAdvice advice, CacheEntry cache) {
        TtlPrediction current = TtlAdvisor.confirmed(advice);
        if (current == null) {
            return List.of();
        }
        List<TtlPrediction> known = advice.getPredictions().stream()
                .filter(prediction -> prediction.getUnknown() == null)
                .toList();
        int index = known.indexOf(current);
        boolean mayLengthen = advice.getChangedReloads() == 0 && advice.getComparedReloads() >= MIN_COMPARED_RELOADS;
        Optional<TtlPrediction> better = known.subList(index + 1, known.size()).stream()
                .filter(longer -> mayLengthen
                        && longer.getHitRatePercent() > current.getHitRatePercent() + 1
                        && 2 * longer.getLoadsPerMinute() <= current.getLoadsPerMinute())
                .findFirst()
                .or(() -> known.subList(0, index).stream()
                        .filter(shorter -> shorter.getHitRatePercent() >= current.getHitRatePercent() - 1
                                && shorter.getLoadsPerMinute() <= (1 + TOLERANCE) * current.getLoadsPerMinute()
                                && savesMemory(shorter, current))
                        .findFirst());
        return better.map(chosen -> changes(advice.getName(), cache, current, chosen))
                .orElse(List.of());
    }

    private static boolean savesMemory(TtlPrediction shorter, TtlPrediction current) {
        return current.getMemoryBytes() != null
                && shorter.getMemoryBytes() <= (1 - TOLERANCE) * current.getMemoryBytes();
    }

    private static List<RecommendedChange> changes(
            String name, CacheEntry cache, TtlPrediction current, TtlPrediction chosen) {
        String field = "spec.caches." + name;
        List<RecommendedChange> changes = new ArrayList<>();
        changes.add(change(
                field + ".ttl",
                chosen.getTtl(),
                name + ": hit rate " + chosen.getHitRatePercent() + "% instead of " + current.getHitRatePercent()
                        + "%, " + chosen.getLoadsPerMinute() + " loads per minute instead of "
                        + current.getLoadsPerMinute()));
        if (cache.strategy() == CacheEntry.Strategy.RefreshAhead) {
            double factor = (double) Durations.parse(chosen.getTtl()).toMillis()
                    / (double) cache.ttl().toMillis();
            long threshold =
                    (long) (factor * (double) cache.refreshAhead().threshold().toMillis());
            changes.add(change(
                    field + ".refreshAhead.threshold",
                    Durations.format(Duration.ofMillis(Math.max(1, threshold))),
                    null));
        }
        return changes;
    }

    /** Recommends the lowest rate that spares 99.9% of the subjects, unless the current rate is close to it. */
    static List<RecommendedChange> of(LimitAdvice advice) {
        RatePrediction lowest = advice.getLowest();
        if (lowest == null || Math.abs(lowest.getLimit() - advice.getLimit()) <= TOLERANCE * advice.getLimit()) {
            return List.of();
        }
        String field = "spec.limits." + advice.getName() + ".rate.";
        List<RecommendedChange> changes = new ArrayList<>();
        changes.add(change(
                field + "limit",
                lowest.getLimit().toString(),
                advice.getName() + ": the lowest rate that spares 99.9% of the subjects; "
                        + (lowest.getLimit() > advice.getLimit()
                                ? "keep " + advice.getLimit() + " if the subjects above it are floods"
                                : "add headroom for busier times")));
        if (lowest.getBurst() != null) {
            changes.add(change(field + "burst", lowest.getBurst().toString(), null));
        }
        return changes;
    }

    private static RecommendedChange change(String field, String value, String reason) {
        RecommendedChange change = new RecommendedChange();
        change.setField(field);
        change.setValue(value);
        change.setReason(reason);
        return change;
    }
}
