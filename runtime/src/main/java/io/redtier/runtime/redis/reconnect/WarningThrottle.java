package io.redtier.runtime.redis.reconnect;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Limits a warning that every call would cause during an outage to one per minute. Thread-safe. */
public final class WarningThrottle {
    private final AtomicLong next = new AtomicLong(System.nanoTime());

    public boolean isDue() {
        long now = System.nanoTime();
        long due = next.get();
        return now - due >= 0 && next.compareAndSet(due, now + TimeUnit.MINUTES.toNanos(1));
    }
}
