package io.redtier.runtime.redis.cluster;

import java.util.concurrent.TimeUnit;

/**
 * Decides which stores of this instance check the reserve of one primary. A check costs Redis more than a store, so each check
 * grants a number of bytes that need none; see {@code cache_room.lua}. Times are those of {@link System#nanoTime}. Thread-safe.
 */
public final class StoreAllowance {
    static final long REACHED = -1;
    static final long UNLIMITED = -2;

    private static final long CHECK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long REFUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long REMEMBER_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The bytes of all stores so far. */
    private long position;

    private long checkedPosition;
    private long checkedAt;
    private long askedAt;
    private boolean asked;
    private volatile long granted;

    /** How a store treats the reserve. */
    public enum Action {
        STORE,
        CHECK,
        REFUSE
    }

    /** The decision for one store, and its place among all stores. */
    public record Ticket(Action action, long position) {}

    /** Counts a store of a positive size. */
    public synchronized Ticket take(long bytes, long now) {
        position += bytes;
        Action action = decide(now);
        if (action == Action.CHECK) {
            asked = true;
            askedAt = now;
        }
        return new Ticket(action, position);
    }

    private Action decide(long now) {
        if (granted == REACHED) {
            return now - checkedAt < REFUSE_NANOS ? Action.REFUSE : Action.CHECK;
        }
        long limit = granted == UNLIMITED ? Long.MAX_VALUE : granted;
        long spent = position - checkedPosition;
        // One store checks early, so that concurrent stores do not all run out and check.
        boolean early = !asked && spent > limit - limit / 4;
        return spent > limit || early || now - askedAt >= CHECK_EVERY_NANOS ? Action.CHECK : Action.STORE;
    }

    /** Takes the result of a check, unless a later check has already answered. */
    public synchronized void checked(Ticket ticket, long allowance, long now) {
        if (ticket.position() > checkedPosition) {
            checkedPosition = ticket.position();
            checkedAt = now;
            asked = false;
            granted = allowance;
        }
    }

    /** Returns whether the last check is recent, and found the reserve reached. */
    public boolean isReached(long now) {
        if (granted != REACHED) {
            return false;
        }
        synchronized (this) {
            return now - checkedAt < REMEMBER_NANOS;
        }
    }
}
