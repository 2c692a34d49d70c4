package io.redtier.sidecar.jobs;

import static org.junit.jupiter.api.Assertions.assertAll;

import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.sidecar.recovery.ControlledRedis;
import io.redtier.sidecar.recovery.Topology;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs jobs through real Express, gunicorn and uvicorn, with random crashes, hangs, reloads, restarts, moves and Redis failovers.
 * The servers run concurrently, and take the seeds in turn. {@code -Djobs.seed} is the first seed, and {@code -Djobs.seeds} their number.
 * {@code -Dtopologies} selects other {@link Topology topologies} than Sentinel mode.
 */
@Slow
class RealServersIT {
    private static final AppServer.Product[] PRODUCTS = AppServer.Product.values();

    /** Keeps the logs of the apps and sidecars after a failure. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static List<Topology> topologies() {
        return Topology.selected(List.of(new Topology(Mode.Sentinel, false)));
    }

    @ParameterizedTest
    @MethodSource("topologies")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void everyJobEndsAndUsesAttemptsOnlyWhenItRuns(Topology topology) throws InterruptedException {
        long first = Long.getLong("jobs.seed", 1);
        List<Callable<Void>> servers = new ArrayList<>();
        LongStream.range(first, first + Long.getLong("jobs.seeds", PRODUCTS.length))
                .boxed()
                .collect(Collectors.groupingBy(seed -> PRODUCTS[Math.floorMod(seed, PRODUCTS.length)]))
                .forEach((product, seeds) -> servers.add(() -> {
                    run(topology, product, seeds);
                    return null;
                }));
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            assertAll(
                    "the logs are in " + directory,
                    threads.invokeAll(servers).stream().<Executable>map(server -> server::get));
        } finally {
            threads.shutdownNow();
        }
    }

    private void run(Topology topology, AppServer.Product product, List<Long> seeds)
            throws IOException, InterruptedException {
        Path pod = Files.createDirectory(directory.resolve(product.name()));
        try (ControlledRedis redis = new ControlledRedis(topology, pod.resolve("redis"));
                AppServer app = new AppServer(product, pod);
                WorkerSidecar sidecar = new WorkerSidecar(pod, redis, app.port)) {
            sidecar.move();
            app.start(sidecar::preStop);
            for (long seed : seeds) {
                JobRounds rounds = new JobRounds(seed, app, sidecar, redis);
                rounds.withoutFaults();
                rounds.withAHealthyApp();
                rounds.withAllFaults(product != AppServer.Product.GUNICORN);
                System.out.println(product + " with " + topology + " passed " + rounds.describe());
            }
        }
    }
}
