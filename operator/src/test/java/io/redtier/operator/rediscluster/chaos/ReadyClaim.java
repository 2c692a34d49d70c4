package io.redtier.operator.rediscluster.chaos;

import java.time.Duration;

/** Decides whether Ready has been True for too long while writes fail. Times are in nanoseconds. Not thread-safe. */
final class ReadyClaim {

    /** The documented delay, plus the clients' timeout and a margin for several clusters on two cores. */
    static final Duration DELAY = Duration.ofSeconds(15);

    /** A longer time between two checks means that this JVM was paused, and with it the clients and the API server. */
    private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(2);

    private long claimedSince;
    private long lastCheck;

    ReadyClaim(long now) {
        claimedSince = now;
        lastCheck = now;
    }

    /** Returns true once for each delay that has passed. */
    boolean isOverdue(long now, boolean ready, long failingSince) {
        if (now - lastCheck > LONGEST_INTERVAL.toNanos()) {
            claimedSince = Math.min(now, Math.max(claimedSince, failingSince) + now - lastCheck);
        }
        lastCheck = now;
        boolean overdue = ready && now - Math.max(claimedSince, failingSince) > DELAY.toNanos();
        if (overdue || !ready) {
            claimedSince = now;
        }
        return overdue;
    }
}
