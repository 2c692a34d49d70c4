package io.redtier.runtime.writebehind;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.runtime.BatchWriter;
import io.redtier.runtime.Cache;
import io.redtier.runtime.WriteBehind.Stats;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.runtime.thread.Pausable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Flushes the changes of a cache to its origin, with one thread per partition. Only one flusher of all processes has a
 * partition at a time.
 */
final class Flusher<T> implements AutoCloseable, Pausable {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Time for an interrupted thread to release its partition. */
    private static final Duration PATIENCE_AFTER_INTERRUPT = Duration.ofSeconds(3);

    /** Creates the threads of one run, which ends when the latch is counted down. A pause ends a run. */
    private final Function<CountDownLatch, List<Thread>> runs;
    /** Includes threads of earlier runs that are still writing. */
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    private CountDownLatch runEnd = new CountDownLatch(0);
    private boolean paused;
    private boolean closed;

    Flusher(
            PendingWrites<T> pendingWrites,
            Cache<T> values,
            BatchWriter<T> writer,
            ScheduledCalls renewals,
            Supplier<Stats> stats,
            MeterRegistry meters,
            AppContext app) {
        PendingGauges gauges = new PendingGauges(pendingWrites.cache(), stats, meters);
        this.runs = end -> {
            BatchRound<T> round = new BatchRound<>(
                    UUID.randomUUID().toString(),
                    pendingWrites,
                    values,
                    writer,
                    new AtomicLong(),
                    () -> end.getCount() == 0,
                    meters,
                    app);
            List<Thread> run = new ArrayList<>();
            for (int i = 0; i < Partition.COUNT; i++) {
                Runnable each = i == 0 ? gauges::update : () -> {};
                Runnable partition = new PartitionFlusher<>(i, pendingWrites, round, renewals, end, each);
                run.add(DaemonThreads.create(
                        () -> app.run(partition), "redtier-flush-" + pendingWrites.cache() + "-" + i));
            }
            return run;
        };
    }

    synchronized void start() {
        if (paused || closed || runEnd.getCount() > 0) {
            return;
        }
        threads.removeIf(thread -> !thread.isAlive());
        runEnd = new CountDownLatch(1);
        try {
            for (Thread thread : runs.apply(runEnd)) {
                threads.add(thread);
                thread.start();
            }
        } catch (Throwable e) {
            // No memory for another thread. Stops all threads, so that the caller gets the error.
            runEnd.countDown();
            throw e;
        }
    }

    /** Each thread finishes its write, and releases its partition. */
    @Override
    public synchronized void pause() {
        paused = true;
        runEnd.countDown();
    }

    @Override
    public void awaitPaused() throws InterruptedException {
        join(PATIENCE);
    }

    @Override
    public synchronized void resume() {
        paused = false;
        start();
    }

    /**
     * Waits up to ten seconds for writes under way, then interrupts them. Their partitions are released, and the next
     * owner repeats the writes.
     */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            runEnd.countDown();
        }
        try {
            join(PATIENCE);
            threads.forEach(Thread::interrupt);
            join(PATIENCE_AFTER_INTERRUPT);
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
        }
    }

    private void join(Duration time) throws InterruptedException {
        long deadline = System.nanoTime() + time.toNanos();
        for (Thread thread : threads) {
            TimeUnit.NANOSECONDS.timedJoin(thread, Math.max(1, deadline - System.nanoTime()));
        }
    }

    /** Exports gauges of the pending changes of a cache, at most ten seconds old. Updated by one thread. */
    private static final class PendingGauges {
        private static final Duration INTERVAL = Duration.ofSeconds(10);

        private final Supplier<Stats> source;
        private volatile Stats latest = new Stats(0, 0, Duration.ZERO);
        private long taken = System.nanoTime() - INTERVAL.toNanos();

        PendingGauges(String cache, Supplier<Stats> source, MeterRegistry meters) {
            this.source = source;
            Tags tags = Tags.of("cache", cache);
            meters.gauge("redtier.cache.pending", tags, this, gauges -> gauges.latest.pending());
            meters.gauge("redtier.cache.dead", tags, this, gauges -> gauges.latest.dead());
            meters.gauge(
                    "redtier.cache.pending.age",
                    tags,
                    this,
                    gauges -> gauges.latest.oldestAge().toMillis() / 1000.0);
        }

        void update() {
            if (System.nanoTime() - taken >= INTERVAL.toNanos()) {
                taken = System.nanoTime();
                latest = source.get();
            }
        }
    }
}
