package io.redtier.operator.rediscluster.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Migrates real servers that a seed chooses, while a client uses every write command and faults hit both sides. Either a
 * condition says why the promotion waits, or the data is equal and stays equal. Every compatible source is promoted once
 * its faults have healed.
 *
 * <p>A seed fixes the choices, but not the timing of the servers. {@code -Dmigrations.seeds=1-50,77} selects seeds.
 */
@ExtendWith(Arena.Provider.class)
class MigrationsChaosIT {

    private static final Logger LOG = Logger.getLogger(MigrationsChaosIT.class);

    /** Migrations mostly wait, so several share the cluster and the operator. */
    private static final int CONCURRENT = Integer.getInteger("migrations.concurrent", 6);

    /** A single server with an append-only file, which restarts empty. */
    private static final int QUICK_SEED = 1989;

    /** Contains the logs of the sources. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void promotesOneShortMigration(Arena arena) {
        assertThat(failure(arena, QUICK_SEED)).isEmpty();
    }

    @Test
    @Slow(minutes = 16)
    void promotesRandomMigrations(Arena arena) {
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT);
        try {
            List<CompletableFuture<Optional<String>>> runs = seeds().mapToObj(
                            seed -> CompletableFuture.supplyAsync(() -> failure(arena, seed), threads))
                    .toList();
            assertThat(runs.stream().flatMap(run -> run.join().stream())).isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }

    private Optional<String> failure(Arena arena, int seed) {
        MigrationSetup setup = MigrationSetup.of(seed);
        long start = System.nanoTime();
        try {
            String result = new MigrationRun(arena, setup, directory.resolve("seed-" + seed)).run();
            LOG.infof("Seed %d passed in %d s: %s", seed, (System.nanoTime() - start) / 1_000_000_000, result);
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            LOG.errorf(e, "Seed %d failed: %s", seed, setup);
            return Optional.of(setup + ": " + e.getMessage());
        }
    }

    private static IntStream seeds() {
        return Arrays.stream(System.getProperty("migrations.seeds", "1-12").split(","))
                .map(range -> range.split("-", 2))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])));
    }
}
