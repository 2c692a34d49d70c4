package io.redtier.benchmarks.size;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Growth;
import io.redtier.benchmarks.operator.ObservedGenerations;
import io.redtier.benchmarks.operator.OperatorProcess;
import io.redtier.benchmarks.operator.Population;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * The operator with many policies or RedisClusters. What it takes without any is subtracted: spread over ten times as many,
 * that would hide what grows faster than they do.
 */
final class ManyResources {
    private static final int REST_SECONDS = 30;
    private static final int CHANGES = 21;
    /** The operator is at rest then. */
    private static final int BETWEEN_MILLIS = 200;

    /** Runs differ by up to this factor: of a tenth that adds less, a subtraction would leave nothing but chance. */
    private static final double NOISE = 1.2;

    private static final double MILLIS = 1e3;
    private static final double KIB = 1024;

    private final OperatorProcess operator;
    private final Population population;
    private final ObservedGenerations observed;
    private int value = 1000;

    private ManyResources(OperatorProcess operator, Population population, ObservedGenerations observed) {
        this.operator = operator;
        this.population = population;
        this.observed = observed;
    }

    /**
     * @param startMillis  processor time of a start after all have changed, until nothing is written any more
     * @param restMillis   processor time for a minute in which nothing happens
     * @param heapKib      after a garbage collection
     * @param changeMillis from a change of one to its status
     * @param startSeconds from the start until all are reconciled
     */
    private record Costs(
            double startMillis, double restMillis, double heapKib, double changeMillis, double startSeconds) {}

    /**
     * Reports the growth of each cost, and returns the totals at full size.
     *
     * @param what the name of many of them
     */
    static List<Figure> measure(
            OperatorProcess operator, Population population, int full, String what, Consumer<Growth> found)
            throws Exception {
        try (ObservedGenerations observed =
                new ObservedGenerations(operator.kubernetes().client(), population.kinds())) {
            ManyResources many = new ManyResources(operator, population, observed);
            operator.start();
            Costs none = many.grow(0, 0, what);
            Costs few = many.grow(0, full / 10, what);
            Costs all = many.grow(full / 10, full, what);
            Curve curve = new Curve(full + " " + what, full, none, few, all);
            found.accept(curve.each("work of a start, each", Costs::startMillis, "ms"));
            found.accept(curve.each("work of a minute at rest, each", Costs::restMillis, "ms"));
            found.accept(curve.each("heap, each", Costs::heapKib, "KiB"));
            found.accept(
                    population.shareDocument(full)
                            ? curve.each("a change, for each in the document", Costs::changeMillis, "ms")
                            : Growth.of(
                                    curve.size(),
                                    "a change, to its status",
                                    few.changeMillis(),
                                    all.changeMillis(),
                                    "ms"));
            return List.of(
                    Figure.reported(curve.size() + ": start", all.startSeconds(), "s"),
                    Figure.reported(curve.size() + ": CPU while idle", all.restMillis() / MILLIS / 60, "core"),
                    Figure.reported(curve.size() + ": heap in use", all.heapKib() / KIB, "MiB"),
                    Figure.reported(curve.size() + ": peak resident memory", operator.peakMebibytes(), "MiB"));
        }
    }

    private record Curve(String size, int full, Costs none, Costs few, Costs all) {
        Growth each(String cost, ToDoubleFunction<Costs> figure, String unit) {
            boolean standsOut = figure.applyAsDouble(few) > NOISE * figure.applyAsDouble(none);
            double fixed = standsOut ? figure.applyAsDouble(none) : 0;
            return Growth.of(
                    size,
                    standsOut ? cost : cost + " (gross)",
                    (figure.applyAsDouble(few) - fixed) / (full / 10.0),
                    (figure.applyAsDouble(all) - fixed) / full,
                    unit);
        }
    }

    private Costs grow(int from, int size, String what) throws Exception {
        population.prepare(Math.max(1, size));
        population.create(from, size);
        operator.await("all are reconciled", () -> observed.behind() == 0);
        operator.awaitQuiet();
        operator.stop();
        value++;
        for (int number = 0; number < size; number++) {
            population.change(number, value);
        }
        operator.await("the changes are seen", () -> observed.behind() == size);
        long begin = System.nanoTime();
        operator.start();
        operator.awaitStarted();
        operator.await("all changes are reconciled", () -> observed.behind() == 0);
        double seconds = (System.nanoTime() - begin) / 1e9;
        operator.awaitQuiet();
        double start = operator.cpuSeconds();
        Pause.millis(population.settlingSeconds() * 1000L);
        double rest = rest();
        Costs costs = new Costs(
                start * MILLIS, rest * MILLIS, operator.liveHeapBytes() / KIB, size == 0 ? 0 : change(size), seconds);
        System.out.printf(
                "  %s %s: start in %.0f s, %.1f %% of a processor at rest, %.0f MiB of heap in use, at most %.0f MiB resident%n",
                size, what, seconds, rest / 60 * 100, costs.heapKib() / KIB, operator.peakMebibytes());
        return costs;
    }

    /** {@return processor time for a minute, in seconds} */
    private double rest() {
        double before = operator.cpuSeconds();
        Pause.millis(REST_SECONDS * 1000);
        return (operator.cpuSeconds() - before) * 60 / REST_SECONDS;
    }

    private double change(int size) throws Exception {
        double[] millis = new double[CHANGES];
        for (int i = 0; i < CHANGES; i++) {
            Pause.millis(BETWEEN_MILLIS);
            long begin = System.nanoTime();
            population.change(i * size / CHANGES, ++value);
            operator.await("a change is reconciled", () -> observed.lastNanos() - begin > 0);
            millis[i] = (observed.lastNanos() - begin) / 1e6;
        }
        return Contest.medianOf(millis);
    }
}
