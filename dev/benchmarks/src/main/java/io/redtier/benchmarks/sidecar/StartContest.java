package io.redtier.benchmarks.sidecar;

import static io.redtier.benchmarks.Contest.medianOf;

import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * Measures how quickly a new sidecar is useful: the CPU time until it is ready, and its throughput under immediate load.
 *
 * @param reference the jar to compare with, which runs without an AOT cache on the Java of the benchmark
 */
record StartContest(Report report, Servers servers, Path reference, Server app, RedisProcess redis) {
    private static final int THREADS = 32;
    private static final String THROUGHPUT = "sidecar-start-throughput";
    private static final int PATHS = 1000;
    static final Duration PERIOD = Duration.ofSeconds(10);
    private static final double CPU_SHARE = 0.4;
    private static final double OF_WARM = 0.8;

    /** Starts each sidecar {@code rounds} times. Throughput counts as warm after {@code warmUp} under load. */
    void run(int rounds, Duration warmUp) throws IOException {
        compareCpuTime(rounds);
        // Otherwise the first sidecar would also wait for the compilers of the app and of the clients.
        try (HttpConnections direct = new HttpConnections(app.port(), "/limited/", PATHS)) {
            Load.run(direct, THREADS, PERIOD);
        }
        firstPeriod(THROUGHPUT, servers.jar(), warmUp, OF_WARM);
        firstPeriod(THROUGHPUT + "-no-cache", reference, warmUp, null);
    }

    void compareCpuTime(int rounds) throws IOException {
        String peer = "Java " + Runtime.version().feature() + " without an AOT cache";
        double[] ours = new double[rounds];
        double[] theirs = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            ours[round] = cpuSecondsUntilReady(servers.jar());
            theirs[round] = cpuSecondsUntilReady(reference);
        }
        report.say("%nCPU time until ready: %.2f s; on %s: %.2f s", medianOf(ours), peer, medianOf(theirs));
        report.add("sidecar-start-cpu", medianOf(theirs) / medianOf(ours), 1 / CPU_SHARE, peer, 1, 0);
    }

    /** The management port opens last, and the readiness probe then succeeds. */
    private double cpuSecondsUntilReady(Path jar) throws IOException {
        Server sidecar = start(jar);
        try {
            return CpuTimes.of(sidecar.pid()) / 1e6;
        } finally {
            stop(sidecar);
        }
    }

    private void firstPeriod(String name, Path jar, Duration warmUp, Double goal) throws IOException {
        Server sidecar = start(jar);
        try (HttpConnections connections = new HttpConnections(sidecar.port(), "/limited/", PATHS)) {
            double first = Load.run(connections, THREADS, PERIOD).opsPerSecond();
            Load.run(connections, THREADS, warmUp.minus(PERIOD));
            double warm = Load.run(connections, THREADS, PERIOD).opsPerSecond();
            add(name, first, warm, goal);
        } finally {
            stop(sidecar);
        }
    }

    /** Adds the row for a sidecar whose throughput the caller has measured, in requests per second. */
    void addThroughput(double first, double warm) {
        add(THROUGHPUT, first, warm, OF_WARM);
    }

    private void add(String name, double first, double warm, Double goal) {
        report.say("%s: %.0f op/s in the first %d s, %.0f op/s when warm", name, first, PERIOD.toSeconds(), warm);
        report.add(name, first / warm, goal, "the warm sidecar", THREADS, first);
    }

    private Server start(Path jar) throws IOException {
        return servers.sidecar("start", app, SidecarPolicies.document(redis), jar, Map.of());
    }

    private static void stop(Server server) {
        ProcessHandle.of(server.pid()).ifPresent(process -> {
            process.destroyForcibly();
            process.onExit().join();
        });
    }
}
