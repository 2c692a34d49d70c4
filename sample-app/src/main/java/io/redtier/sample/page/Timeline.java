package io.redtier.sample.page;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What one instance has done in each second of the last two minutes, so that a page has it when it opens. Thread-safe. */
final class Timeline {
    private static final long KEPT_SECONDS = 120;

    private final NavigableMap<Long, Second> seconds = new TreeMap<>();
    private Map<String, Long> counted = Map.of();

    /**
     * A second in which something happened.
     *
     * @param at     seconds since 1970
     * @param counts by the names of {@link #totals}; what is 0 is left out
     * @param outage whether the instance could not use a Redis cluster
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    record Second(long at, Map<String, Long> counts, boolean outage) {}

    /** Adds to a second what the meters, as {@link MeterReader} reads them, have gained since the previous call. */
    synchronized void add(long at, Map<String, Map<String, Map<String, Double>>> meters, boolean outage) {
        Second before = seconds.getOrDefault(at, new Second(at, Map.of(), false));
        Map<String, Long> totals = totals(meters);
        Map<String, Long> counts = new HashMap<>(before.counts());
        totals.forEach((name, total) -> counts.merge(name, total - counted.getOrDefault(name, 0L), Long::sum));
        counts.values().removeIf(count -> count <= 0);
        counted = totals;
        if (outage || !counts.isEmpty()) {
            seconds.put(at, new Second(at, counts, outage || before.outage()));
        }
        seconds.headMap(at - KEPT_SECONDS).clear();
    }

    /** Returns the seconds, oldest first. */
    synchronized List<Second> seconds() {
        return List.copyOf(seconds.values());
    }

    private static Map<String, Long> totals(Map<String, Map<String, Map<String, Double>>> meters) {
        List<Map<String, Double>> products =
                List.of(meters.getOrDefault("redtier.cache.calls", Map.of()).getOrDefault("products", Map.of()));
        List<Map<String, Double>> limits = List.copyOf(
                meters.getOrDefault("redtier.limit.decisions", Map.of()).values());
        long hits = sum(products, "hit", "negative_hit", "near_hit", "stale");
        long others = sum(products, "load", "bulk_miss", "bypass", "shared", "rejected");
        return Map.of(
                // A refresh counts as a load, but no request waits for it.
                "reads", hits + others - sum(products, "refresh"),
                "hits", hits,
                "queries", sum(products, "load", "bypass"),
                "shared", sum(products, "shared", "stampede_averted"),
                "rejectedLoads", sum(products, "rejected"),
                "allowed", sum(limits, "allowed", "shadow_rejected"),
                "rejected", sum(limits, "rejected"));
    }

    private static long sum(List<Map<String, Double>> subjects, String... results) {
        return subjects.stream()
                .flatMap(subject -> Stream.of(results).map(result -> subject.getOrDefault(result, 0.0)))
                .mapToLong(Double::longValue)
                .sum();
    }
}
