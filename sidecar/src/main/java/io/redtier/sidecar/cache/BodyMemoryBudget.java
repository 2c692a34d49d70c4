package io.redtier.sidecar.cache;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the memory of response bodies that are recorded, stored, read from Redis, or on their way to clients. What does not
 * fit is streamed past the cache. Thread-safe.
 */
public final class BodyMemoryBudget {
    /** There is no room for what was to be read. */
    public static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException(long bytes) {
            super("not enough buffer memory for " + bytes + " bytes");
        }
    }

    private final AtomicLong available;

    /** @param bytes in all */
    public BodyMemoryBudget(long bytes) {
        this.available = new AtomicLong(bytes);
    }

    /** Whether there was room; to be released then. */
    public boolean tryReserve(long bytes) {
        if (available.addAndGet(-bytes) >= 0) {
            return true;
        }
        available.addAndGet(bytes);
        return false;
    }

    /** Reserves even without room: for a body that is in memory already. */
    void reserve(long bytes) {
        available.addAndGet(-bytes);
    }

    public void release(long bytes) {
        available.addAndGet(bytes);
    }
}
