package io.redtier.runtime.testing;

import io.redtier.runtime.Time;
import java.time.Clock;
import java.util.concurrent.ScheduledExecutorService;

/** A monotonic clock that stands still, so that nothing expires in an instance's memory, however slowly a test runs. */
public final class StoppedTime implements Time {
    @Override
    public Clock clock() {
        return Time.system().clock();
    }

    @Override
    public long nanoTime() {
        return 0;
    }

    @Override
    public ScheduledExecutorService scheduler(String name, int threads) {
        return Time.system().scheduler(name, threads);
    }
}
