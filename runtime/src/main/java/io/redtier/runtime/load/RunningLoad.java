package io.redtier.runtime.load;

/**
 * The latest load of a {@link MissState}. After a failure of Redis, callers leave that state to apply their policy, and may join it
 * again. If the load ends in between, they get its outcome from here. Not thread-safe.
 */
final class RunningLoad {
    final Object load;
    final long startedAt;

    /** Whether its caller has been granted the lease. */
    final boolean leased;

    /** Whether its caller expected nothing of Redis. */
    final boolean withoutRedis;

    /** The loader that held the lease at the end of that caller's {@code maxWait}, or null. */
    final String awaited;

    private boolean callersMayReturn;
    private boolean ended;
    private Turn outcome;

    RunningLoad(Object load, long startedAt, boolean leased, boolean withoutRedis, String awaited) {
        this.load = load;
        this.startedAt = startedAt;
        this.leased = leased;
        this.withoutRedis = withoutRedis;
        this.awaited = awaited;
    }

    void leftBy(Caller caller) {
        callersMayReturn = true;
        caller.left(() -> ended ? caller.turnAfter(startedAt, outcome, true) : null);
    }

    boolean callersMayReturn() {
        return callersMayReturn;
    }

    void ended(Turn outcome) {
        this.ended = true;
        this.outcome = outcome;
    }
}
