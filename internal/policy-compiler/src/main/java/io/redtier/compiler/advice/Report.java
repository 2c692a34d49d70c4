package io.redtier.compiler.advice;

import io.redtier.compiler.rules.PolicyPart;
import io.redtier.crds.policy.CacheAdvice;
import io.redtier.crds.policy.LimitAdvice;
import io.redtier.crds.policy.RecommendedChange;
import io.redtier.crds.policy.RecordingStatus;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns recorded traffic into the report in a policy's status. Pure. */
public final class Report {
    /** Bounds the work of replaying floods, for all limits together. */
    private static final int STEPS = 300_000;

    private static final int NAMED_INSTANCES = 10;
    private static final int MAX_NAME_LENGTH = 100;

    private Report() {}

    /**
     * Returns a status with nothing but the report.
     *
     * @param traffic for each cluster of {@code part}
     */
    public static RecordingStatus of(PolicyPart part, Map<String, Traffic> traffic) {
        List<CacheAdvice> caches = new ArrayList<>();
        List<LimitAdvice> limits = new ArrayList<>();
        List<RecommendedChange> changes = new ArrayList<>();
        for (String name : recorded(part.caches())) {
            Traffic own = traffic.get(part.caches().get(name).cluster());
            CacheAdvice advice = TtlAdvisor.advise(name, part.caches().get(name), own);
            caches.add(advice);
            changes.addAll(
                    own.isComplete() ? Recommendations.of(advice, part.caches().get(name)) : List.of());
        }
        for (String name : recorded(part.limits())) {
            Traffic own = traffic.get(part.limits().get(name).cluster());
            LimitAdvice advice = RateAdvisor.advise(
                    name, part.limits().get(name), own, STEPS / part.limits().size());
            limits.add(advice);
            changes.addAll(own.isComplete() ? Recommendations.of(advice) : List.of());
        }
        RecordingStatus status = new RecordingStatus();
        status.setInstances(traffic.values().stream()
                .mapToInt(one -> one.uploads().size())
                .max()
                .orElse(0));
        status.setCaches(unlessEmpty(caches));
        status.setLimits(unlessEmpty(limits));
        status.setChanges(unlessEmpty(changes));
        status.setNotes(unlessEmpty(notes(part, traffic.values())));
        return status;
    }

    /** Returns whether a cache has a reliable prediction for its current TTL, which every recommendation needs. */
    public static boolean canAdvise(CacheAdvice cache) {
        return TtlAdvisor.confirmed(cache) != null;
    }

    private static List<String> recorded(Map<String, ?> entries) {
        return entries.keySet().stream()
                .sorted()
                .limit(RecordingRequest.MAX_ENTRIES)
                .toList();
    }

    private static List<String> notes(PolicyPart part, Collection<Traffic> traffic) {
        List<String> notes = new ArrayList<>();
        String missing = names(traffic, Traffic::missing);
        if (!missing.isEmpty()) {
            notes.add(
                    "These instances delivered no events, because they were killed, started too late, cannot reach Redis, or found no room in it: "
                            + missing + ".");
        }
        if (notes.isEmpty() && traffic.stream().anyMatch(one -> one.uploads().isEmpty())) {
            notes.add(
                    "No instance delivered events; check that the workload runs and reaches Redis, and record again.");
        } else if (traffic.stream().anyMatch(one -> one.evictions() == Traffic.Evictions.SOME)) {
            notes.add(
                    "Redis evicted keys or restarted during the recording, so the events of instances may be missing.");
        }
        if (traffic.stream().anyMatch(Traffic::hasDropped)) {
            notes.add("Some instances were too busy, and dropped events instead of delaying requests.");
        }
        if (!notes.isEmpty()) {
            notes.add("The tables cover only part of the traffic, so the report recommends no change"
                    + (part.caches().isEmpty() ? "." : " and does not look for missing invalidations."));
        }
        if (!part.caches().isEmpty()
                && traffic.stream().anyMatch(one -> one.evictions() == Traffic.Evictions.UNKNOWN)) {
            notes.add("Redis does not report evictions. If it evicted keys, the predictions are too optimistic.");
        }
        if (part.caches().size() + part.limits().size() > RecordingRequest.MAX_ENTRIES) {
            notes.add("Only the first " + RecordingRequest.MAX_ENTRIES + " entries by name were recorded.");
        }
        return notes;
    }

    /** Formats the names of instances, which the workloads have chosen. */
    private static String names(Collection<Traffic> traffic, Function<Traffic, Collection<String>> instances) {
        TreeSet<String> all = new TreeSet<>();
        traffic.forEach(one -> all.addAll(instances.apply(one)));
        return all.stream()
                        .limit(NAMED_INSTANCES)
                        .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)))
                        .collect(Collectors.joining(", "))
                + (all.size() > NAMED_INSTANCES ? " and " + (all.size() - NAMED_INSTANCES) + " more" : "");
    }

    private static <T> List<T> unlessEmpty(List<T> list) {
        return list.isEmpty() ? null : list;
    }
}
