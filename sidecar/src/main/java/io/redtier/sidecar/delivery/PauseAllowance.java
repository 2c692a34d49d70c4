package io.redtier.sidecar.delivery;

import java.time.Duration;

/**
 * Limits how long preStop hooks can pause the delivery, because anyone who can read the pod can imitate them. Pauses use up
 * the allowance, and all other time restores it. After it has run out, pauses are ignored until it is full. Not thread-safe.
 */
final class PauseAllowance {
    private final long allowance;
    private long used;
    private long countedUntil;
    private boolean exhausted;

    PauseAllowance(Duration allowance, long now) {
        this.allowance = allowance.toNanos();
        this.countedUntil = now;
    }

    /**
     * Counts the time since the last call, and returns whether the delivery is paused now.
     *
     * @param until the end of the requested pause, which has not changed since the last call
     */
    boolean advance(long now, long until) {
        long elapsed = now - countedUntil;
        long requested = Math.max(0, Math.min(elapsed, until - countedUntil));
        long paused = exhausted ? 0 : Math.min(requested, allowance - used);
        exhausted |= used + paused == allowance;
        used = Math.max(0, used + paused - (elapsed - paused));
        exhausted &= used > 0;
        countedUntil = now;
        return !exhausted && now - until < 0;
    }

    /** Restores the allowance, because a restart of the app has confirmed the hook. */
    void restore() {
        used = 0;
        exhausted = false;
    }
}
