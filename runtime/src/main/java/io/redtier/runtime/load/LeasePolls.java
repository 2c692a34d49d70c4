package io.redtier.runtime.load;

import java.util.concurrent.TimeUnit;

/** The part of a {@link MissState} that knows the key's lease in Redis, and when to ask for it again. Not thread-safe. */
final class LeasePolls {

    /** Polls are one to two of these apart. All keys use the same grid, so that a bulk read asks for them together. */
    private static final long GRID_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** How long an overtaken loader is remembered after the last request. */
    private static final long RETENTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The waiter whose request is in flight, or null. */
    private Waiter asker;

    private long askedAt;

    /** Whether a load has ended since that request was sent, so that a held lease may be free by now. */
    private boolean outdated;

    /** The numbers of the last waiters that have joined, that the request covers, and that have had an answer. */
    private long joined;

    private long covered;
    private long answered;

    private boolean pausing;
    private long pauseEnd;

    private String otherLoader;
    private long otherLeaseEnd;

    /** Whether the last load has stored nothing, so that waiting for another instance has no purpose. */
    private boolean futile;

    /** A loader in another instance that took longer than {@code maxWait} plus a whole load, and has probably died; or null. */
    private String overtaken;

    /** Returns the state for a key that has no callers left. Only an overtaken loader concerns later callers. */
    LeasePolls reset(long now) {
        LeasePolls next = new LeasePolls();
        if (now - retentionEnd() < 0) {
            next.overtaken = overtaken;
            next.askedAt = askedAt;
        }
        return next;
    }

    long retentionEnd() {
        return askedAt + RETENTION_NANOS;
    }

    String otherLoader() {
        return otherLoader;
    }

    void overtook(String loader) {
        overtaken = loader;
    }

    boolean hasOvertaken() {
        return overtaken != null;
    }

    void joined(Waiter waiter) {
        joined = waiter.number();
    }

    Waiter asker() {
        return asker;
    }

    void ask(Waiter waiter, long now) {
        asker = waiter;
        askedAt = now;
        covered = joined;
        outdated = false;
    }

    long askedAt() {
        return askedAt;
    }

    /** A waiter that has joined during the request must not get a value that may have been invalidated before its call. */
    boolean covers(Waiter waiter) {
        return waiter.polls() && waiter.number() <= covered;
    }

    boolean hasAnswered(Waiter waiter) {
        return waiter.number() <= answered;
    }

    boolean hasAnsweredAll() {
        return joined <= answered;
    }

    boolean isFutile() {
        return futile || (overtaken != null && overtaken.equals(otherLoader));
    }

    /** Returns the earliest time of the next request. */
    long nextAt(long now) {
        return pausing && pauseEnd - now > 0 ? pauseEnd : now;
    }

    /**
     * @param answer null if the request has timed out
     * @param local whether a caller of this process may hold the lease
     */
    void replied(LeaseAnswer answer, boolean local, long now) {
        asker = null;
        if (answer instanceof LeaseAnswer.Held held) {
            if (outdated) {
                return;
            }
            if (!local) {
                // A lease that expires belongs to an instance that has died, which says nothing about the key.
                futile |= otherLoader != null && !otherLoader.equals(held.loader()) && now - otherLeaseEnd < 0;
                otherLoader = held.loader();
                otherLeaseEnd = askedAt + held.nanosLeft();
            }
        } else if (answer != null) {
            futile = answer instanceof LeaseAnswer.Denied;
            otherLoader = null;
            overtaken = null;
        }
        answered = covered;
        pausing = true;
        pauseEnd = (Math.floorDiv(now, GRID_NANOS) + 2) * GRID_NANOS;
    }

    /** Ends the request without an answer about the lease. */
    void finished(boolean found) {
        asker = null;
        pausing = false;
        if (found) {
            futile = false;
            otherLoader = null;
            overtaken = null;
        }
    }

    /** A load of this process has ended, so Redis may have a value or a free lease now. */
    void loadEnded(boolean storedNothing) {
        futile |= storedNothing;
        outdated = true;
        pausing = false;
        answered = 0;
    }
}
