package io.redtier.benchmarks.features;

import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.features.Callers.Interface;
import io.redtier.benchmarks.features.Turns.Cost;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.figures.Ranking;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the rows of each interface, and reports their ratios, worst first. */
@Command(name = "bench features")
public final class FeaturesBenchmark implements Callable<Integer> {
    private static final Duration WARM_UP = Duration.ofMillis(300);
    /** Small calls, whose many repetitions compile the code that the other rows of their interface share. */
    private static final Map<String, Duration> SHARED_WARM_UPS = Map.of(
            "spring: hit, 1 record / Spring Data Redis", Duration.ofSeconds(3),
            "spring: miss, 1 record / Spring Data Redis", Duration.ofSeconds(2),
            "quarkus: hit, 1 record / Quarkus Redis cache", Duration.ofSeconds(4),
            "quarkus: miss, 1 record / Quarkus Redis cache", Duration.ofSeconds(2),
            "proxy: hit, 1 kB / nginx", Duration.ofSeconds(6),
            "proxy: forwarded, 1 kB / nginx", Duration.ofSeconds(5));

    private static final int WARM_UP_PASSES = 2;
    private static final int MOST_ROUNDS = 9;

    @Option(names = "--only")
    private List<Interface> interfaces = List.of(Interface.values());

    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--warm-up")
    private int warmUpFactor = 1;

    @Option(names = "--root", required = true)
    private Path root = Path.of("");

    @Option(names = "--prepared", required = true)
    private Path prepared = Path.of("");

    @Option(names = "--nginx", required = true)
    private String nginx = "";

    @Mixin
    private Figures figures = new Figures();

    public static void main(String[] arguments) {
        Figures.main(new FeaturesBenchmark(), arguments);
    }

    @Override
    public Integer call() throws IOException {
        List<Figure> all = new ArrayList<>();
        try (RedisProcess redis = new RedisProcess();
                Callers callers = new Callers(root, prepared, nginx, redis, new Inputs(seed))) {
            for (Interface measured : interfaces) {
                try (Caller caller = callers.start(measured);
                        Turns turns = callers.turns(measured, caller)) {
                    all.addAll(measure(measured, caller.rows(), turns));
                }
            }
        }
        System.out.println("\nRedtier's costs as multiples of the peer's, worst first");
        Ranking.worstFirst(all).forEach(figures::add);
        figures.write();
        return 0;
    }

    private List<Figure> measure(Interface measured, List<String> names, Turns turns) throws IOException {
        long start = System.nanoTime();
        List<String> rows = names.stream().map(name -> measured + ": " + name).toList();
        for (Aim aim : Aim.ALL) {
            if (aim.row().startsWith(measured + ":") && !rows.contains(aim.row())) {
                throw new IllegalStateException("the row '" + aim.row() + "' has a goal, but no caller has it");
            }
        }
        // The rows take turns too, because one row can invalidate the compiled code of another.
        for (int pass = 0; pass < WARM_UP_PASSES && measured != Interface.plugin; pass++) {
            for (int row = 0; row < rows.size(); row++) {
                turns.warmUp(
                        row, warmUp(rows.get(row)).multipliedBy(warmUpFactor).dividedBy(WARM_UP_PASSES));
            }
        }
        for (int left = MOST_ROUNDS; left > 0; left--) {
            for (int row = 0; row < rows.size(); row++) {
                if (left <= rounds(measured, rows.get(row))) {
                    turns.measure(row);
                }
            }
        }
        List<Figure> figures = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            List<Cost> costs = turns.medians(row);
            figures.addAll(compare(measured, rows.get(row), costs.getFirst(), costs.getLast()));
        }
        System.out.printf("Measured %s in %d s%n", measured, (System.nanoTime() - start) / 1_000_000_000);
        return figures;
    }

    private static Duration warmUp(String row) {
        return Aim.of(row)
                .map(aim -> Duration.ofSeconds(aim.warmUpSeconds()))
                .orElse(SHARED_WARM_UPS.getOrDefault(row, WARM_UP));
    }

    private static int rounds(Interface measured, String row) {
        boolean hasGoal = Aim.of(row).isPresent();
        if (measured == Interface.plugin) {
            return hasGoal ? 3 : 1;
        }
        return hasGoal ? MOST_ROUNDS : 5;
    }

    private static List<Figure> compare(Interface measured, String row, Cost ours, Cost peer) {
        System.out.printf(
                Locale.ROOT,
                "%-72s CPU %.0f / %.0f us, Redis %.0f / %.0f us, round trips %.1f / %.1f%n",
                row,
                ours.cpu(),
                peer.cpu(),
                ours.redisCpu(),
                peer.redisCpu(),
                ours.roundTrips(),
                peer.roundTrips());
        Figure cpu = ratio(row, Aim.CPU, ours.cpu() / peer.cpu());
        return switch (measured) {
            case plugin -> List.of(cpu);
            // nginx does not use Redis.
            case proxy -> List.of(cpu, Figure.reported(row + ": round trips", ours.roundTrips(), "per request"));
            default ->
                List.of(
                        cpu,
                        ratio(row, "round trips", ours.roundTrips() / peer.roundTrips()),
                        ratio(row, Aim.REDIS_CPU, ours.redisCpu() / peer.redisCpu()));
        };
    }

    private static Figure ratio(String row, String cost, double value) {
        String name = row + ": " + cost;
        return Aim.of(row)
                .filter(one -> one.cost().equals(cost))
                .map(one -> new Figure(name, value, "", one.goal()))
                .orElseGet(() -> Figure.reported(name, value, ""));
    }
}
