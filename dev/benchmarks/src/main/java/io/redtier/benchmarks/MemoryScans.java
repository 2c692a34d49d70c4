package io.redtier.benchmarks;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Knows when the kernel looks for memory that nobody uses, as it does on some virtual machines: its thread {@code kdamond}
 * takes a processor from everybody, for 10 to 20 ms twice a second, which concerns more than the slowest hundredth of all
 * requests. Elsewhere there are no such times. Thread-safe; to be closed.
 */
public final class MemoryScans implements AutoCloseable {
    private static final String NAME = "kdamond";
    private static final Duration STEP = Duration.ofMillis(2);
    /** Until what has queued up meanwhile is done. */
    private static final Duration AFTERMATH = Duration.ofMillis(20);

    /** When the thread has run, from and to, in nanoseconds of {@link System#nanoTime}. */
    private final ConcurrentSkipListMap<Long, Long> times = new ConcurrentSkipListMap<>();

    private final Thread watcher = new Thread(this::watch, "memory-scans");

    public MemoryScans() {
        watcher.setDaemon(true);
        watcher.start();
    }

    /** Whether there was one at a time between the two, or shortly before. */
    public boolean disturbed(long fromNanos, long toNanos) {
        Map.Entry<Long, Long> last = times.floorEntry(toNanos);
        return last != null && last.getValue() + AFTERMATH.toNanos() >= fromNanos;
    }

    private void watch() {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (name(process).startsWith(NAME)) {
                    watch(process.resolve("schedstat"));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String name(Path process) {
        try {
            return Files.readString(process.resolve("comm"));
        } catch (IOException e) {
            // It has ended, or nobody else may see it.
            return "";
        }
    }

    private void watch(Path schedule) throws IOException {
        byte[] bytes = new byte[80];
        try (RandomAccessFile file = new RandomAccessFile(schedule.toFile(), "r")) {
            String before = "";
            long last = System.nanoTime();
            while (!Thread.currentThread().isInterrupted()) {
                file.seek(0);
                // Begins with how long it has run.
                String now = new String(bytes, 0, file.read(bytes), StandardCharsets.US_ASCII);
                long nanos = System.nanoTime();
                if (!now.equals(before)) {
                    times.put(last, nanos);
                }
                before = now;
                last = nanos;
                LockSupport.parkNanos(STEP.toNanos());
            }
        }
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
