package io.redtier.benchmarks.network;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Link;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.sidecar.NetworkContests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./redtier bench network}: the README's comparisons, on loopback and with a round trip of 2 ms to Redis. */
@Command(name = "bench network")
public final class NetworkBenchmark implements Callable<Integer> {
    @Option(names = "--smoke", description = "Very short turns, whose results are meaningless.")
    private boolean smoke;

    @Option(names = "--only-hits", description = "Compares hits from 1 and 400 threads instead.")
    private boolean onlyHits;

    @Option(names = "--only-calls", description = "Compares hits and locks from one thread instead.")
    private boolean onlyCalls;

    @Option(names = "--json")
    private Path json;

    @Option(names = "--directory", required = true, description = "For logs and configuration files.")
    private Path directory;

    @Option(names = "--sidecar", required = true)
    private Path sidecar;

    @Option(names = "--baseline", description = "The sidecar.jar of another version, alongside its lib directory.")
    private Path baseline;

    @Option(names = "--sidecar-java", required = true)
    private Path javaHome;

    @Option(names = "--nginx-lua", required = true)
    private Path nginxLua;

    @Option(names = "--gateways", required = true, description = "The directory with nginx and Traefik.")
    private Path gateways;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Figures.main(new NetworkBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Effort effort = smoke
                ? new Effort(Duration.ofMillis(30), 1, Duration.ofMillis(100))
                : new Effort(Duration.ofMillis(300), 9, Duration.ofMillis(200));
        Report report = new Report(System.out);
        List<Object> results = new ArrayList<>();
        Consumer<Figure> figures = figure -> {
            results.add(figure);
            report.say("%s", figure.text());
        };
        try (RedisProcess redis = new RedisProcess()) {
            report.sayMachine(redis);
            if (onlyHits) {
                HitContests.run(report, redis, baselineLibraries(), smoke ? effort : null, true);
            } else if (onlyCalls) {
                CallContests.run(report, redis, baselineLibraries(), smoke ? effort : null);
            } else {
                compareAll(report, figures, effort, redis);
            }
        }
        results.addAll(report.results());
        if (json != null) {
            new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(json.toFile(), results);
        }
        return 0;
    }

    private Path baselineLibraries() {
        return baseline == null ? null : baseline.resolveSibling("lib");
    }

    private void compareAll(Report report, Consumer<Figure> figures, Effort effort, RedisProcess redis)
            throws Exception {
        NetworkContests.Programs programs =
                new NetworkContests.Programs(sidecar, baseline, javaHome, nginxLua, gateways);
        try (Processes processes = new Processes(directory)) {
            Link link = Link.to(redis, 2, processes);
            // On this link, CPU time hardly adds to the number of round trips.
            Link slow = Link.to(redis, 20, processes);
            LibraryContests library = new LibraryContests(report, figures, effort, redis);
            library.onLoopback(redis, baselineLibraries());
            // Before the mixed requests, which make the JIT recompile this version but not the baseline.
            library.across(link, baselineLibraries());
            library.cpuTime(link);
            try (ConnectionCounts connections = new ConnectionCounts(figures, directory, smoke)) {
                connections.start(programs);
                connections.untilBurst();
                library.roundTrips(link);
                library.roundTrips(slow);
                figures.accept(new Figure(
                        "scripts per job with 100 idle instances", IdleWorkers.scriptsPerJob(link.redis()), "", 6));
                redis.empty();
                try (NetworkContests sidecars =
                        new NetworkContests(report, figures, effort, directory, programs, redis)) {
                    connections.afterBurst();
                    sidecars.onLoopback(Duration.ofSeconds(smoke ? 0 : 21));
                    sidecars.across(link);
                    sidecars.roundTrips(link, null);
                    sidecars.roundTrips(slow, 1.5);
                }
            }
        }
    }
}
