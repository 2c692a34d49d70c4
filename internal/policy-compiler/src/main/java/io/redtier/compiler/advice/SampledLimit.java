package io.redtier.compiler.advice;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.format.LimitSample;
import io.redtier.runtime.recording.format.RequestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests of one limit from all instances. The heavy subjects count as recorded. The sample adds what they leave out: for each
 * sampled subject, the difference between its complete requests and its heavy ones, divided by the sample's share. The sum is
 * unbiased, and no flood depends on being sampled. Immutable.
 */
final class SampledLimit {
    /** Below this share of a subject's requests, the heavy record counts as incomplete. */
    private static final double COMPLETE = 0.98;

    private final List<Term> terms = new ArrayList<>();
    private final double share;
    private final int sampledSubjects;

    /** @param weight negative for the heavy record of a subject that the sample corrects */
    private record Term(SubjectReplay subject, double weight) {}

    record Rejections(double requests, double subjects) {}

    /** @param steps about how many decisions one replay may take */
    SampledLimit(List<LimitSample> samples, Traffic traffic, int steps) {
        long threshold =
                samples.stream().mapToLong(LimitSample::threshold).min().orElse(Long.MAX_VALUE);
        share = (double) Math.max(1, threshold) / (double) Long.MAX_VALUE;
        Predicate<RequestRun> inTime = run -> run.last() <= 2 * traffic.micros();
        Map<Long, List<RequestRun>> heavy = bySubject(samples, LimitSample::heavy, inTime);
        Map<Long, List<RequestRun>> sampled =
                bySubject(samples, LimitSample::sampled, inTime.and(run -> run.subject() <= threshold));
        sampledSubjects = sampled.size();
        long merged = Stream.concat(heavy.values().stream(), sampled.values().stream())
                .flatMap(List::stream)
                .filter(run -> run.requests() > 1)
                .count();
        int maxSteps = (int) Math.max(1, steps / Math.max(1, merged));
        long start = traffic.start().toEpochMilli() * 1_000;
        sampled.entrySet()
                .removeIf(all ->
                        requests(heavy.getOrDefault(all.getKey(), List.of())) >= COMPLETE * requests(all.getValue()));
        heavy.forEach((subject, runs) -> terms.add(
                new Term(new SubjectReplay(runs, start, maxSteps), sampled.containsKey(subject) ? 1 - 1 / share : 1)));
        sampled.values().forEach(runs -> terms.add(new Term(new SubjectReplay(runs, start, maxSteps), 1 / share)));
    }

    private static Map<Long, List<RequestRun>> bySubject(
            List<LimitSample> samples, Function<LimitSample, List<RequestRun>> part, Predicate<RequestRun> filter) {
        return samples.stream()
                .flatMap(sample -> part.apply(sample).stream())
                .filter(filter)
                .collect(Collectors.groupingBy(RequestRun::subject, TreeMap::new, Collectors.toList()));
    }

    private static double requests(List<RequestRun> runs) {
        return runs.stream().mapToDouble(RequestRun::requests).sum();
    }

    double share() {
        return share;
    }

    int sampledSubjects() {
        return sampledSubjects;
    }

    double subjects() {
        return terms.stream().mapToDouble(Term::weight).sum();
    }

    Rejections replay(Algorithm algorithm, Rate rate) {
        double requests = 0;
        double subjects = 0;
        for (Term term : terms) {
            double rejected = term.subject().rejected(algorithm, rate);
            requests += term.weight() * rejected;
            subjects += rejected > 0 ? term.weight() : 0;
        }
        return new Rejections(Math.max(0, requests), Math.max(0, subjects));
    }
}
