package io.redtier.compiler.advice;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.format.RequestRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The requests of one subject on all instances, ready to be replayed at any rate. Immutable. */
final class SubjectReplay {
    /** Requests that are decided together. They stand for the requests of {@code spanMicros}. */
    private record Step(long micros, long requests, long cost, long spanMicros) {}

    private final List<Step> steps = new ArrayList<>();
    private final double totalCost;

    /**
     * @param startMicros the start of the recording, since 1970
     * @param maxSteps    bounds the work for one run
     */
    SubjectReplay(List<RequestRun> runs, long startMicros, int maxSteps) {
        for (RequestRun run : runs) {
            long count = Math.min(run.requests(), maxSteps);
            long cost = Math.max(1, Math.round((double) run.cost() / (double) run.requests()));
            double span = (double) (run.last() - run.first());
            for (long i = 0; i < count; i++) {
                steps.add(new Step(
                        startMicros + run.first() + (long) (span * (double) i / (double) Math.max(1, count - 1)),
                        run.requests() / count + (i < run.requests() % count ? 1 : 0),
                        cost,
                        (long) (span / (double) count)));
            }
        }
        steps.sort(Comparator.comparingLong(Step::micros));
        totalCost = runs.stream().mapToDouble(RequestRun::cost).sum();
    }

    /** Returns how many requests a rate rejects. */
    double rejected(Algorithm algorithm, Rate rate) {
        if (totalCost <= (double) rate.capacity()) {
            return 0;
        }
        LimitCounter counter = new LimitCounter(algorithm, rate);
        double costPerMicro = (double) rate.limit() / (rate.window().toMillis() * 1e3);
        double rejected = 0;
        long previous = 0;
        for (Step step : steps) {
            double left = (double) (step.requests() - counter.take(step.micros(), step.requests(), step.cost()));
            if (step.requests() > 1 && step.cost() <= rate.capacity()) {
                // Spread over their span, the requests would also have used what became free beyond the capacity.
                double span = (double) Math.min(step.spanMicros(), step.micros() - previous);
                double overflow = Math.max(0, span * costPerMicro - (double) rate.capacity());
                left = Math.max(0, left - overflow / (double) step.cost());
            }
            rejected += left;
            previous = step.micros();
        }
        return rejected;
    }
}
