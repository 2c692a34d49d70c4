package io.redtier.sidecar.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.ClusterEntry.Mode;
import io.redtier.testredis.Tier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The library and the sidecar recover completely from random sequences of {@link Fault}s, in all three modes. Within
 * 10 s after Redis is healthy again, every operation works for keys of every Redis node. Threads, connections and
 * memory return to where they were.
 *
 * <p>The system properties are {@code recovery.seed} (the first seed), {@code recovery.seeds} (how many),
 * {@code recovery.parallel} (how many seeds run concurrently) and {@code recovery.tls} (true for mutual TLS).
 */
class RecoveryIT {
    /** This seed has short faults, including a pause of a primary in Cluster mode without a failover. */
    private static final long QUICK_SEED = 13565;

    private static final long FIRST_SEED = Long.getLong("recovery.seed", QUICK_SEED);
    private static final int SEEDS = Integer.getInteger("recovery.seeds", Tier.isFull() ? 12 : 1);
    private static final boolean TLS = Boolean.getBoolean("recovery.tls");
    /** The handshakes of several seeds would saturate two CPUs. */
    private static final int PARALLEL = Integer.getInteger("recovery.parallel", TLS ? 1 : 3);

    /** For the classes that only failures load. */
    private static final long FIXED_HEAP_GROWTH = 2 << 20;
    /** For the buffers of pooled connections and threads. */
    private static final long HEAP_GROWTH_PER_SCENARIO = 512 << 10;

    private final List<String> failures = new CopyOnWriteArrayList<>();

    private interface Step {
        void run(Scenario scenario) throws Exception;
    }

    @TestFactory
    Stream<DynamicTest> recoversFromRandomFaults(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) {
        long end = FIRST_SEED + SEEDS;
        return LongStream.iterate(FIRST_SEED, first -> first < end, first -> first + PARALLEL)
                .mapToObj(first -> {
                    long last = Math.min(first + PARALLEL, end) - 1;
                    return DynamicTest.dynamicTest("seeds " + first + " to " + last, () -> run(first, last, directory));
                });
    }

    private void run(long first, long last, Path directory) throws Exception {
        failures.clear();
        List<Scenario> all = LongStream.rangeClosed(first, last)
                .boxed()
                .flatMap(seed -> Stream.of(Mode.values()).map(mode -> new Scenario(seed, mode, TLS, directory)))
                .toList();
        try {
            List<Scenario> started = concurrently(all, Scenario::start);
            LiveHeap before = LiveHeap.measure();
            List<Scenario> recovered = concurrently(
                    started,
                    scenario -> System.out.println(scenario + ": recovered in "
                            + scenario.injectFaults().toMillis() + " ms"));
            LiveHeap after = LiveHeap.measure();
            concurrently(recovered, Scenario::stopClients);

            long growth = after.total() - before.total();
            System.out.println("seeds " + first + " to " + last + ": the heap grew by " + growth / 1024 + " KiB "
                    + after.growthSince(before));
            assertThat(failures)
                    .withFailMessage(() -> String.join("\n", failures))
                    .isEmpty();
            assertThat(growth)
                    .as("growth of the heap in bytes, mostly by %s", after.growthSince(before))
                    .isLessThan(FIXED_HEAP_GROWTH + all.size() * HEAP_GROWTH_PER_SCENARIO);
        } finally {
            concurrently(all, Scenario::close);
        }
    }

    /** Runs a step of all scenarios, and returns those that have passed it. */
    private List<Scenario> concurrently(List<Scenario> scenarios, Step step) throws InterruptedException {
        List<Scenario> passed = new CopyOnWriteArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            threads.add(new Thread(scenario.threads, () -> {
                try {
                    step.run(scenario);
                    passed.add(scenario);
                } catch (Exception | Error e) {
                    failures.add(scenario + ": " + e);
                    System.out.println(scenario + ": failed");
                    e.printStackTrace(System.out);
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        return passed;
    }
}
