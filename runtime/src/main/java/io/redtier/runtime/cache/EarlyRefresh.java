package io.redtier.runtime.cache;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.runtime.document.CacheEntry.Strategy;

/**
 * Decides when a value is refreshed before it expires: refresh-ahead and probabilistic early expiration. Pure
 * functions.
 */
final class EarlyRefresh {
    private EarlyRefresh() {}

    /** Whether values must be stamped with their expiry. */
    static boolean isWanted(CacheEntry policy) {
        return policy.strategy() == Strategy.RefreshAhead
                || policy.stampedeProtection().mode() == StampedeProtection.Mode.Probabilistic;
    }

    /** Whether values are refreshed now. Over budget, a refresh would delete the value without storing the new one. */
    static boolean isActive(CacheEntry policy) {
        return isWanted(policy) && policy.overBudget() == null;
    }

    /**
     * A value with at most this many ms left is refreshed now. The probabilistic part is from Vattani,
     * Chierichetti, Lowenstein, "Optimal Probabilistic Cache Stampede Prevention" (VLDB 2015): {@code delta * beta *
     * -ln(rand)}.
     *
     * @param loadMillis how long a load takes
     * @param random     above 0 and at most 1
     */
    static long leftMillis(CacheEntry policy, int loadMillis, double random) {
        long left = policy.strategy() == Strategy.RefreshAhead
                ? policy.refreshAhead().threshold().toMillis()
                : -1;
        StampedeProtection protection = policy.stampedeProtection();
        if (protection.mode() != StampedeProtection.Mode.Probabilistic) {
            return left;
        }
        return Math.max(left, (long) Math.ceil(loadMillis * protection.beta() * -Math.log(random)));
    }
}
