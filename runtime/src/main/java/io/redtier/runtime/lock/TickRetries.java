package io.redtier.runtime.lock;

import io.redtier.runtime.LockNotReplicatedException;
import io.redtier.runtime.RedisUnavailableException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Retries the ticks of one lock at the start of an outage. Later ticks of the same outage fail immediately, because they would
 * block the scheduler's thread for other methods. Thread-safe.
 */
final class TickRetries {
    private static final Duration DELAY = Duration.ofMillis(100);

    /** Failures that are further apart belong to different outages. */
    private static final Duration MAX_GAP = Duration.ofSeconds(90);

    private final Duration window;
    private boolean failing;
    private long firstFailure;
    private long lastFailure;

    /** @param window how long after the first failure of an outage ticks are retried */
    TickRetries(Duration window) {
        this.window = window;
    }

    /** Returns the result of the first attempt that succeeds, or throws the last failure. */
    <T> T call(Duration untilNextTick, Supplier<T> attempt) {
        long began = System.nanoTime();
        while (true) {
            try {
                T result = attempt.get();
                recordSuccess();
                return result;
            } catch (RedisUnavailableException | LockNotReplicatedException e) {
                // A new primary has no replicas for a moment.
                long now = System.nanoTime();
                if (!recordFailure(now)
                        || DELAY.plusNanos(now - began).compareTo(untilNextTick) >= 0
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(DELAY.toNanos());
            }
        }
    }

    synchronized void recordSuccess() {
        failing = false;
    }

    /** Records a failure at a value of {@link System#nanoTime}, and returns whether to retry. */
    synchronized boolean recordFailure(long now) {
        if (!failing || now - lastFailure > MAX_GAP.toNanos()) {
            firstFailure = now;
        }
        failing = true;
        lastFailure = now;
        return now - firstFailure < window.toNanos();
    }
}
