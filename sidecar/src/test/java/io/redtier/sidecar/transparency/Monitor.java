package io.redtier.sidecar.transparency;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Guards state that threads wait for. */
final class Monitor {
    synchronized void update(Runnable change) {
        change.run();
        notifyAll();
    }

    /** Waits for a condition. Throws the same kind of exception as a socket after a timeout. */
    synchronized void await(BooleanSupplier condition) throws InterruptedIOException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Wire.TIMEOUT_MILLIS);
        try {
            while (!condition.getAsBoolean()) {
                if (System.nanoTime() - deadline > 0) {
                    throw new InterruptedIOException("timed out");
                }
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
