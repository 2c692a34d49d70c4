package io.redtier.runtime.redis.cluster;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a node of a Redis Cluster may have left unnoticed. Without calls, no redirection shows that a node has
 * given up its slots before it exits. Thread-safe.
 */
final class IdleCheck {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private volatile long lastContact = System.nanoTime() - IDLE_NANOS;

    /** Records that the node has answered a call that began at this time. */
    void answered(long startedNanos) {
        // A write in every call would make the threads contend.
        if (startedNanos - lastContact >= IDLE_NANOS / 100) {
            lastContact = startedNanos;
        }
    }

    boolean isIdle() {
        return System.nanoTime() - lastContact >= IDLE_NANOS;
    }

    /** Runs the check, unless the node has answered or has been checked within the last second. */
    void runIfIdle(Runnable check) {
        if (isIdle()) {
            check.run();
            lastContact = System.nanoTime();
        }
    }
}
