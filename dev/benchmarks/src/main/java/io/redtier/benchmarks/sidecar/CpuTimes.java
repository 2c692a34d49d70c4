package io.redtier.benchmarks.sidecar;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Reads the CPU time that processes and their threads have used so far, in microseconds. Needs Linux. */
public final class CpuTimes {
    static final String EVENT_LOOPS = "vert.x-eventloo";
    static final String WORKERS = "redtier-limits";
    static final String COMPILERS = " CompilerThre";

    private static final long MICROS_PER_TICK = 10_000;
    /** Of utime in {@code stat}, counted from the field after the thread's name. The next field is stime. */
    private static final int USER_TIME = 11;

    private CpuTimes() {}

    /** Returns the time of this process, without its JIT compilers and its descendants. */
    public static long withoutCompilers() {
        ProcessHandle self = ProcessHandle.current();
        return self.info().totalCpuDuration().orElseThrow().toNanos() / 1000 - ofThreads(self.pid(), COMPILERS);
    }

    /** Returns the time of a process and of its running descendants. */
    static long of(long pid) {
        ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
        return Stream.concat(Stream.of(process), process.descendants())
                .mapToLong(one ->
                        one.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1000)
                .sum();
    }

    /** Returns the time of the threads whose name, which Linux cuts to 15 characters, contains {@code name}. */
    static long ofThreads(long pid, String name) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            return threads.mapToLong(thread -> ofThread(thread, name)).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long ofThread(Path thread, String name) {
        String stat;
        try {
            stat = Files.readString(thread.resolve("stat"));
        } catch (IOException exited) {
            return 0;
        }
        int endOfName = stat.lastIndexOf(')');
        if (!stat.substring(0, endOfName).contains(name)) {
            return 0;
        }
        String[] fields = stat.substring(endOfName + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[USER_TIME + 1])) * MICROS_PER_TICK;
    }
}
