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
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures the rows of each interface, and reports their ratios, worst first. */
@Command(name = "bench features")
public final class FeaturesBenchmark implements Callable<Integer> {
    private static final Duration WARM_UP = Duration.ofMillis(400);
    private static final int ROUNDS = 5;
    private static final int ROUNDS_OF_AIMS = 11;
    private static final int ROUNDS_OF_PLUGIN = 3;

    @Option(names = "--only")
    private List<Interface> interfaces = List.of(Interface.values());

    @Option(names = "--seed")
    private long seed = 1;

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

    private static List<Figure> measure(Interface measured, List<String> names, Turns turns) throws IOException {
        long start = System.nanoTime();
        List<String> rows = names.stream().map(name -> measured + ": " + name).toList();
        for (Aim aim : Aim.ALL) {
            if (aim.row().startsWith(measured + ":") && !rows.contains(aim.row())) {
                throw new IllegalStateException("the row '" + aim.row() + "' has a goal, but no caller has it");
            }
        }
        boolean startsPrograms = measured == Interface.plugin;
        // A row can invalidate the compiled code of another, so all rows warm up before the first is measured.
        for (int row = 0; row < rows.size() && !startsPrograms; row++) {
            turns.warmUp(row, WARM_UP);
        }
        List<Figure> figures = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            String name = rows.get(row);
            Optional<Aim> aim =
                    Aim.ALL.stream().filter(one -> one.row().equals(name)).findFirst();
            turns.warmUp(row, Duration.ofSeconds(aim.map(Aim::warmUpSeconds).orElse(0)));
            List<Cost> costs =
                    turns.measure(row, startsPrograms ? ROUNDS_OF_PLUGIN : aim.isPresent() ? ROUNDS_OF_AIMS : ROUNDS);
            figures.addAll(compare(measured, name, aim, costs.getFirst(), costs.getLast()));
        }
        System.out.printf("Measured %s in %d s%n", measured, (System.nanoTime() - start) / 1_000_000_000);
        return figures;
    }

    private static List<Figure> compare(Interface measured, String row, Optional<Aim> aim, Cost ours, Cost peer) {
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
        Figure cpu = ratio(row, Aim.CPU, aim, ours.cpu() / peer.cpu());
        return switch (measured) {
            case plugin -> List.of(cpu);
            // nginx does not use Redis.
            case proxy -> List.of(cpu, Figure.reported(row + ": round trips", ours.roundTrips(), "per request"));
            default ->
                List.of(
                        cpu,
                        ratio(row, "round trips", aim, ours.roundTrips() / peer.roundTrips()),
                        ratio(row, Aim.REDIS_CPU, aim, ours.redisCpu() / peer.redisCpu()));
        };
    }

    private static Figure ratio(String row, String cost, Optional<Aim> aim, double value) {
        String name = row + ": " + cost;
        return aim.filter(one -> one.cost().equals(cost))
                .map(one -> new Figure(name, value, "", one.goal()))
                .orElseGet(() -> Figure.reported(name, value, ""));
    }
}
