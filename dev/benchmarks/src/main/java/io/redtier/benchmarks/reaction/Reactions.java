package io.redtier.benchmarks.reaction;

import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Times reactions of the operator, with its processor time meanwhile. */
final class Reactions {
    private static final int LIMIT_SECONDS = 120;
    private static final double MILLI = 1e6;

    private final Figures figures;
    private final OperatorWork work;

    Reactions(Figures figures, OperatorWork work) {
        this.figures = figures;
        this.work = work;
    }

    /** How long one took, and the operator's processor time meanwhile, in nanoseconds. */
    record Reaction(long time, long work) {}

    /** A clock that runs since something happened to which the operator is to react. */
    final class Running {
        private final long before = work.nanos();
        private long begin = System.nanoTime();

        /** Has it happen now: what came before is no reaction of the operator. */
        void restart() {
            begin = System.nanoTime();
        }

        /** The reaction that is complete now. */
        Reaction stop() {
            long time = System.nanoTime() - begin;
            return new Reaction(time, work.nanos() - before);
        }

        /** The reaction that is complete when {@code seen} is. */
        Reaction stop(CompletableFuture<?> seen) throws Exception {
            return seen.thenApply(any -> stop()).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Starts a clock. */
    Running start() {
        return new Running();
    }

    /**
     * Adds the figures of a kind of reaction.
     *
     * @param goal the most milliseconds that are good, by the median
     */
    void report(String name, List<Reaction> all, double goal) {
        List<Reaction> sorted = new ArrayList<>(all);
        sorted.sort(Comparator.comparingLong(Reaction::time));
        figures.add(new Figure(
                name + ", median of " + all.size(), sorted.get(all.size() / 2).time() / MILLI, "ms", goal));
        figures.add(
                Figure.reported(name + ", slowest", sorted.get(all.size() - 1).time() / MILLI, "ms"));
        figures.add(Figure.reported(
                name + ", CPU time of the operator",
                all.stream().mapToLong(Reaction::work).average().orElseThrow() / MILLI,
                "ms"));
    }
}
