package io.redtier.operator.rediscluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A time in which a healthy RedisCluster has not changed. Immutable.
 *
 * @param state what has stayed the same
 * @param since the first complete reconciliation that found this state
 * @param completed the latest one
 * @param timers when users or Secrets must be read again, which only a complete reconciliation does
 */
record QuietPeriod(Object state, Instant since, Instant completed, List<Instant> timers) {

    /** @param before null if the previous reconciliation had something to do */
    static QuietPeriod after(QuietPeriod before, Object state, Instant now, List<Instant> timers) {
        return new QuietPeriod(state, before != null && before.state.equals(state) ? before.since : now, now, timers);
    }

    /**
     * Returns whether a reconciliation may end if the nodes are unchanged. Right after a change, it may not, because retries and
     * short timeouts are due then.
     *
     * @param interval the longest time between complete reconciliations
     */
    boolean allowsShortCheck(Instant now, Duration interval) {
        return !completed.isBefore(since.plus(interval))
                && !now.isBefore(completed)
                && now.isBefore(completed.plus(interval))
                && timers.stream().allMatch(now::isBefore);
    }
}
