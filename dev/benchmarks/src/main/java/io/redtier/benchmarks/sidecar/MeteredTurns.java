package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Load.Outcome;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Runs the turns of one proxy in a contest, and adds up the CPU time that each process uses meanwhile. Not thread-safe. */
final class MeteredTurns implements Function<Duration, Outcome> {
    static final String HEADING = String.format(
            Locale.ROOT,
            "  %-32s %7s %12s %8s %10s %7s %7s %7s",
            "CPU per request, us",
            "proxy",
            "(event loop,",
            "workers,",
            "compiler)",
            "Redis",
            "app",
            "client");

    private final Operation operation;
    private final int threads;
    private final Duration leadIn;
    private final Pids pids;
    private final LongAdder requests = new LongAdder();
    private final long[] micros = new long[6];
    private double clientMicros;

    record Pids(long proxy, long redis, long app) {}

    /** @param leadIn for how long the proxy gets requests before each turn is measured */
    MeteredTurns(Operation operation, int threads, Duration leadIn, Pids pids) {
        this.operation = operation;
        this.threads = threads;
        this.leadIn = leadIn;
        this.pids = pids;
    }

    Operation operation() {
        return operation;
    }

    @Override
    public Outcome apply(Duration slice) {
        Load.run(operation, threads, leadIn);
        long[] before = read();
        long earlier = requests.sum();
        Outcome outcome = Load.run(
                random -> {
                    operation.run(random);
                    requests.increment();
                },
                threads,
                slice);
        long[] after = read();
        for (int i = 0; i < micros.length; i++) {
            micros[i] += after[i] - before[i];
        }
        clientMicros += outcome.cpuMicros() * (requests.sum() - earlier);
        return outcome;
    }

    private long[] read() {
        return new long[] {
            CpuTimes.of(pids.proxy),
            CpuTimes.ofThreads(pids.proxy, CpuTimes.EVENT_LOOPS),
            CpuTimes.ofThreads(pids.proxy, CpuTimes.WORKERS),
            CpuTimes.ofThreads(pids.proxy, CpuTimes.COMPILERS),
            CpuTimes.of(pids.redis),
            CpuTimes.of(pids.app)
        };
    }

    /** Returns a row below {@link #HEADING}. */
    String describe(String name) {
        double count = requests.doubleValue();
        return String.format(
                Locale.ROOT,
                "  %-32s %7.1f %12.1f %8.1f %10.1f %7.1f %7.1f %7.1f",
                name,
                micros[0] / count,
                micros[1] / count,
                micros[2] / count,
                micros[3] / count,
                micros[4] / count,
                micros[5] / count,
                clientMicros / count);
    }
}
