package io.redtier.runtime.redis.flow;

import java.util.concurrent.TimeUnit;

/**
 * Recognizes that this process has not run, as in a garbage collection under a CPU quota. Such time says nothing about Redis, so
 * it does not count toward time limits.
 */
public final class ProcessPause {
    /** Two periods of a CPU quota. */
    private static final long USUAL_DELAY = TimeUnit.MILLISECONDS.toNanos(200);

    private ProcessPause() {}

    /** Returns the length of the pause in ns, or 0, for a thread that was due to wake up at one time and runs at another. */
    public static long between(long due, long now) {
        return now - due > USUAL_DELAY ? now - due : 0;
    }
}
