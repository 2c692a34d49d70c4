package io.redtier.runtime.cache;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Strategy;
import java.time.Duration;

/**
 * Decides when a value is refreshed before it expires: refresh-ahead and probabilistic early expiration. Pure
 * functions.
 */
public final class EarlyRefresh {
    private static final int LOAD_BITS = 20;
    private static final int MAX_LOAD_MILLIS = (1 << LOAD_BITS) - 1;
    private static final int MAX_STEPS = (1 << (Integer.SIZE - 1 - LOAD_BITS)) - 1;
    private static final double STEPS_PER_HALVING = 16;

    private EarlyRefresh() {}

    /** Whether values must be stamped with their expiry. */
    static boolean isWanted(CacheEntry policy) {
        return policy.strategy() == Strategy.RefreshAhead
                || policy.stampedeProtection().mode() == StampedeProtection.Mode.Probabilistic;
    }

    /** Whether values are refreshed now. Over budget, a refresh would delete the value without storing the new one. */
    public static boolean isActive(CacheEntry policy) {
        return isWanted(policy) && policy.overBudget() == null;
    }

    /**
     * Returns what the stamp holds in place of the load's duration for a value with its own TTL. The threshold of such a value
     * shrinks with its TTL; otherwise every hit on a short-lived value would refresh it.
     */
    static int timing(CacheEntry policy, int loadMillis, Duration ttl) {
        if (policy.strategy() != Strategy.RefreshAhead) {
            return loadMillis;
        }
        double halvings = Math.log((double) policy.ttl().toMillis() / ttl.toMillis()) / Math.log(2);
        int steps = (int) Math.max(0, Math.min(MAX_STEPS, Math.round(halvings * STEPS_PER_HALVING)));
        return ~(steps << LOAD_BITS | Math.min(loadMillis, MAX_LOAD_MILLIS));
    }

    /** Returns the duration of the load from a stamp. */
    public static int loadMillis(int timing) {
        return timing < 0 ? ~timing & MAX_LOAD_MILLIS : timing;
    }

    /** Returns the threshold of refresh-ahead for the value of a stamp. The policy must have a threshold. */
    public static long thresholdMillis(CacheEntry policy, int timing) {
        long threshold = policy.refreshAhead().threshold().toMillis();
        return timing < 0 ? (long) (threshold * Math.pow(2, -(~timing >>> LOAD_BITS) / STEPS_PER_HALVING)) : threshold;
    }

    /**
     * A value with at most this many ms left is refreshed now. The probabilistic part is from Vattani,
     * Chierichetti, Lowenstein, "Optimal Probabilistic Cache Stampede Prevention" (VLDB 2015): {@code delta * beta *
     * -ln(rand)}.
     *
     * @param timing     how long a load takes in ms, or the result of {@link #timing}
     * @param random     above 0 and at most 1
     */
    public static long leftMillis(CacheEntry policy, int timing, double random) {
        long left = policy.strategy() == Strategy.RefreshAhead ? thresholdMillis(policy, timing) : -1;
        StampedeProtection protection = policy.stampedeProtection();
        if (protection.mode() != StampedeProtection.Mode.Probabilistic) {
            return left;
        }
        return Math.max(left, (long) Math.ceil(loadMillis(timing) * protection.beta() * -Math.log(random)));
    }
}
