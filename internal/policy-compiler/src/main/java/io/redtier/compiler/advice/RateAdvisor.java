package io.redtier.compiler.advice;

import io.redtier.crds.policy.LimitAdvice;
import io.redtier.crds.policy.RatePrediction;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.document.values.LimitArithmetic;
import io.redtier.runtime.recording.format.LimitSample;
import java.util.ArrayList;
import java.util.List;

/** Predicts what other rates would have rejected, for one limit on its own. Pure. */
final class RateAdvisor {
    static final int MIN_WINDOWS_PER_RECORDING = 2;
    private static final int MIN_REQUESTS = 100;
    private static final int MIN_SAMPLED_SUBJECTS = 30;
    private static final int SUBJECTS_PER_REJECTED = 1_000;
    private static final long LARGEST_LOG = 100_000;

    private final LimitEntry limit;
    private final SampledLimit sample;
    private final long requests;

    private RateAdvisor(LimitEntry limit, SampledLimit sample, long requests) {
        this.limit = limit;
        this.sample = sample;
        this.requests = requests;
    }

    /** @param steps about how many decisions one replay may take */
    static LimitAdvice advise(String name, LimitEntry limit, Traffic traffic, int steps) {
        List<LimitSample> samples = traffic.limit(name);
        LimitAdvice advice = new LimitAdvice();
        advice.setName(name);
        advice.setLimit(limit.rate().limit());
        advice.setRequests(
                Math.round(samples.stream().mapToDouble(LimitSample::requests).sum()));
        List<String> notes = new ArrayList<>();
        String blocker = blocker(limit, traffic, advice.getRequests());
        if (blocker == null) {
            new RateAdvisor(limit, new SampledLimit(samples, traffic, steps), advice.getRequests())
                    .predict(advice, notes);
        } else {
            notes.add("No prediction: " + blocker + ".");
        }
        advice.setNotes(notes.isEmpty() ? null : notes);
        return advice;
    }

    private static String blocker(LimitEntry limit, Traffic traffic, long requests) {
        if (limit.algorithm() == Algorithm.Concurrency || limit.algorithm() == Algorithm.CalendarWindow) {
            return "the algorithm " + limit.algorithm() + " has no rate.window";
        }
        if (limit.rate().allowsNothing()) {
            return "the limit rejects all requests";
        }
        if (!limit.when().statuses().isEmpty()) {
            return "the statuses of responses are not recorded";
        }
        if (limit.responseCost() != null) {
            return "the costs that responses report are not recorded";
        }
        if (limit.rate().window().multipliedBy(MIN_WINDOWS_PER_RECORDING).compareTo(traffic.duration()) > 0) {
            return "the recording must be at least twice as long as the window of "
                    + Durations.format(limit.rate().window());
        }
        return requests < MIN_REQUESTS ? "too few requests; record for longer, or at a busier time" : null;
    }

    private void predict(LimitAdvice advice, List<String> notes) {
        advice.setWindow(Durations.format(limit.rate().window()));
        advice.setSubjects(Math.round(sample.subjects()));
        advice.setSamplePercent(Tables.percent(sample.share()));
        advice.setPredictions(Tables.EIGHTHS.stream()
                .map(eighths -> limit.rate().limit() * eighths / 8)
                .filter(other -> other == limit.rate().limit() || (other >= smallest() && other <= largest()))
                .distinct()
                .map(this::predict)
                .toList());
        if (sample.share() < 1 && sample.sampledSubjects() < MIN_SAMPLED_SUBJECTS) {
            notes.add("Apart from the busiest subjects, too few fit into the recording, so the numbers are rough;"
                    + " record for a shorter time.");
        } else {
            advice.setLowest(lowest(advice.getSubjects() / SUBJECTS_PER_REJECTED));
        }
        if (limit.mode() != LimitEntry.Mode.Shadow
                && predict(limit.rate().limit()).getRejectedRequests() > 0) {
            notes.add("Rejected clients retry or give up, which distorts the recording; record with mode: Shadow.");
        }
        if (limit.hasSeveralRates()) {
            notes.add("Plans and overrides with other rates were not recorded.");
        }
    }

    /** Returns null if even the largest valid rate rejects more subjects. */
    private RatePrediction lowest(long rejectedSubjects) {
        long tooLow = smallest() - 1;
        long enough = Math.max(smallest(), limit.rate().limit());
        while (predict(enough).getRejectedSubjects() > rejectedSubjects) {
            if (enough >= largest()) {
                return null;
            }
            tooLow = enough;
            enough = Math.min(largest(), enough * 8);
        }
        // Three significant digits are enough, and bound the number of replays.
        while (enough - tooLow > Math.max(1, enough / 1_000)) {
            long middle = tooLow + (enough - tooLow) / 2;
            if (predict(middle).getRejectedSubjects() > rejectedSubjects) {
                tooLow = middle;
            } else {
                enough = middle;
            }
        }
        return predict(enough);
    }

    /** A policy is valid only if one request fits. */
    private long smallest() {
        return limit.rate().burst() == null && limit.rate().queueSize() == null ? limit.cost() : 1;
    }

    private long largest() {
        if (limit.algorithm() == Algorithm.SlidingWindowLog) {
            return LARGEST_LOG;
        }
        long amount = LimitArithmetic.largestAmount(limit.rate().window());
        double burstPerLimit = limit.rate().burst() == null
                ? 1
                : (double) limit.rate().burst() / (double) limit.rate().limit();
        return (long) ((double) amount / Math.max(1, burstPerLimit));
    }

    private RatePrediction predict(long other) {
        Rate current = limit.rate();
        Long burst = current.burst() == null
                ? null
                : Long.valueOf(Math.max(
                        limit.cost(),
                        Math.round((double) current.burst() * (double) other / (double) current.limit())));
        SampledLimit.Rejections rejections =
                sample.replay(limit.algorithm(), new Rate(other, current.window(), burst, current.queueSize()));
        RatePrediction prediction = new RatePrediction();
        prediction.setLimit(other);
        prediction.setBurst(burst);
        prediction.setRejectedRequests(Math.min(requests, Math.round(rejections.requests())));
        prediction.setRejectedSubjects(Math.round(rejections.subjects()));
        return prediction;
    }
}
