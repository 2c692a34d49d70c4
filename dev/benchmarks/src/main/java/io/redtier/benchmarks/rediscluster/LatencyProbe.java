package io.redtier.benchmarks.rediscluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import redis.clients.jedis.Jedis;

/**
 * One client that reads a key, pauses for a millisecond, and records how long each read took. Its thread has real-time priority
 * where that is permitted, so that the time in which the client itself waits for a CPU is not part of the result.
 */
final class LatencyProbe {
    private static final long PAUSE_NANOS = 1_000_000;
    private static final int KEY_STEP = 7919;

    private final Supplier<Jedis> server;
    private final int keys;
    private volatile boolean realTime = true;

    /** Runs while latencies are measured. */
    interface Work {
        void run() throws Exception;
    }

    /** The latencies during one piece of work, in ascending order. */
    record Window(Duration length, List<Long> nanos) {
        Window {
            nanos = nanos.stream().sorted().toList();
        }

        /** Returns one window with the requests of all. */
        static Window pooled(List<Window> windows) {
            return new Window(
                    windows.stream().map(Window::length).reduce(Duration.ZERO, Duration::plus),
                    windows.stream().flatMap(window -> window.nanos().stream()).toList());
        }

        double quantileMillis(double share) {
            return nanos.get((int) (nanos.size() * share)) / 1e6;
        }
    }

    LatencyProbe(Supplier<Jedis> server, int keys) {
        this.server = server;
        this.keys = keys;
    }

    /** Returns whether the client had real-time priority in all windows so far. */
    boolean hadRealTimePriority() {
        return realTime;
    }

    /** @param cpus where the client runs, as a list for taskset; empty for anywhere */
    Window during(String cpus, Work work) throws Exception {
        CountDownLatch ready = new CountDownLatch(1);
        AtomicBoolean done = new AtomicBoolean();
        FutureTask<long[]> reads = new FutureTask<>(() -> {
            try (Jedis jedis = server.get()) {
                prepareThread(cpus);
                ready.countDown();
                return read(jedis, done);
            } finally {
                ready.countDown();
            }
        });
        new Thread(reads, "latency-probe").start();
        ready.await();
        long begin = System.nanoTime();
        try {
            work.run();
        } finally {
            done.set(true);
        }
        return new Window(
                Duration.ofNanos(System.nanoTime() - begin),
                LongStream.of(reads.get()).boxed().toList());
    }

    private long[] read(Jedis jedis, AtomicBoolean done) {
        LongStream.Builder nanos = LongStream.builder();
        int number = 0;
        do {
            String key = "order-" + number;
            long begin = System.nanoTime();
            String value = jedis.get(key);
            nanos.add(System.nanoTime() - begin);
            if (value == null) {
                throw new IllegalStateException("the primary lacks the key " + key);
            }
            number = (number + KEY_STEP) % keys;
            LockSupport.parkNanos(PAUSE_NANOS);
        } while (!done.get());
        return nanos.build().toArray();
    }

    private void prepareThread(String cpus) throws IOException, InterruptedException {
        String thread = Files.readSymbolicLink(Path.of("/proc/thread-self"))
                .getFileName()
                .toString();
        if (!cpus.isEmpty() && !succeeds("taskset", "--cpu-list", "--pid", cpus, thread)) {
            throw new IOException("taskset cannot move the client to the CPUs " + cpus);
        }
        if (!succeeds("chrt", "--fifo", "--pid", "1", thread)) {
            realTime = false;
        }
    }

    private static boolean succeeds(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
