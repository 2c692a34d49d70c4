package io.redtier.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the CPU usage of processes, without their JIT compilers. It reads the nanoseconds of Linux's scheduler,
 * because clock ticks are too coarse for a turn of one second.
 */
public final class CpuMeter {
    private final List<Long> pids;
    private final Map<Path, Long> before;
    private final long start;

    public CpuMeter(List<Long> pids) {
        this.pids = pids;
        before = nanosByThread();
        start = System.nanoTime();
    }

    /** Returns the mean usage since this meter was created. */
    public double cores() {
        return (double) nanos() / (System.nanoTime() - start);
    }

    /** Returns the CPU time since this meter was created. */
    public long nanos() {
        return nanosByThread().entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
    }

    private Map<Path, Long> nanosByThread() {
        Map<Path, Long> nanos = new HashMap<>();
        for (long pid : pids) {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
                threads.forEach(thread -> nanos(thread).ifPresent(time -> nanos.put(thread, time)));
            } catch (IOException e) {
                throw new UncheckedIOException("process " + pid + " has exited", e);
            }
        }
        if (nanos.isEmpty()) {
            throw new IllegalStateException("/proc/PID/schedstat is missing; use a kernel with CONFIG_SCHED_INFO");
        }
        return nanos;
    }

    private static Optional<Long> nanos(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).contains(" CompilerThre")
                    ? Optional.empty()
                    : Optional.of(Long.valueOf(
                            Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]));
        } catch (IOException exited) {
            return Optional.empty();
        }
    }
}
