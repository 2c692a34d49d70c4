package io.redtier.sample.problem;

import java.time.Duration;

/**
 * Decides whether a request may queue for a thread. It measures the queue with a marker, a task that waits like a request. A
 * burst may wait. Once many requests wait long, the queue is kept short until the overload ends. Thread-safe.
 */
final class ThreadBacklog {
    enum Verdict {
        ADMIT,
        /** The caller must also queue a marker, which calls {@link ThreadBacklog#markerRan}. */
        ADMIT_WITH_MARKER,
        REJECT
    }

    private static final int LONG_QUEUE = 128;
    /** Enough to keep the threads busy. */
    private static final int SHORT_QUEUE = 12;
    /** An overload has ended after this time without a rejection. */
    private static final long CALM = Duration.ofSeconds(1).toNanos();

    private final long longWait;
    private boolean markerWaits;
    private long markerSince;
    private int behindMarker;
    private boolean overloaded;
    private long lastRejection;

    ThreadBacklog(Duration longWait) {
        this.longWait = longWait.toNanos();
    }

    /** Decides about a request that arrives at this time of {@link System#nanoTime}. */
    synchronized Verdict arrive(long now) {
        overloaded &= now - lastRejection < CALM;
        if (behindMarker >= SHORT_QUEUE) {
            if (!markerWaits) {
                markerWaits = true;
                markerSince = now;
                behindMarker = 1;
                return Verdict.ADMIT_WITH_MARKER;
            }
            if (overloaded || (behindMarker >= LONG_QUEUE && now - markerSince > longWait)) {
                overloaded = true;
                lastRejection = now;
                return Verdict.REJECT;
            }
        }
        behindMarker++;
        return Verdict.ADMIT;
    }

    /** Unlike {@link #arrive}, this needs no long queue: event loops that lack CPU read only few requests. */
    synchronized boolean isBehind(long now) {
        return (overloaded && now - lastRejection < CALM) || (markerWaits && now - markerSince > longWait);
    }

    synchronized void markerRan() {
        markerWaits = false;
    }
}
