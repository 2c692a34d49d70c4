package io.redtier.runtime;

import io.redtier.runtime.thread.DaemonThreads;
import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;

/** The system clock. */
enum SystemTime implements Time {
    INSTANCE;

    @Override
    public Clock clock() {
        return Clock.systemUTC();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public ScheduledExecutorService scheduler(String name, int threads) {
        ScheduledThreadPoolExecutor executor =
                new ScheduledThreadPoolExecutor(threads, task -> DaemonThreads.create(task, name));
        // Otherwise each released lock would stay in memory for a third of its lease.
        executor.setRemoveOnCancelPolicy(true);
        return executor;
    }
}
