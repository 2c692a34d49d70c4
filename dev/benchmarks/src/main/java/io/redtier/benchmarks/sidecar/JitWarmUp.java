package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import java.time.Duration;
import java.util.List;

/** Warms up sidecars. How long their JIT compilers work depends on the machine, so a fixed time does not suffice. */
final class JitWarmUp {
    private static final int THREADS = 32;
    private static final Duration PASS = Duration.ofSeconds(3);
    /** The share of a core below which the JIT compilers count as idle. */
    private static final double IDLE_CORES = 0.05;

    private JitWarmUp() {}

    /** Sends each kind of request in turn, until the JIT compilers of the processes are nearly idle. */
    static void run(List<Long> pids, List<Operation> operations, Duration longest) {
        run(pids, operations, THREADS, longest);
    }

    static void run(List<Long> pids, List<Operation> operations, int threads, Duration longest) {
        long start = System.nanoTime();
        double cores;
        do {
            long before = compilerMicros(pids);
            operations.forEach(one -> Load.run(one, threads, PASS.dividedBy(operations.size())));
            cores = (compilerMicros(pids) - before) * 1e3 / PASS.toNanos();
        } while (cores > IDLE_CORES && System.nanoTime() - start < longest.toNanos());
    }

    /** Warms up one sidecar, for at most two minutes. */
    static void run(Servers.Server sidecar, Operation... operations) {
        run(List.of(sidecar.pid()), List.of(operations), Duration.ofMinutes(2));
    }

    static long compilerMicros(List<Long> pids) {
        return pids.stream()
                .mapToLong(pid -> CpuTimes.ofThreads(pid, CpuTimes.COMPILERS))
                .sum();
    }
}
