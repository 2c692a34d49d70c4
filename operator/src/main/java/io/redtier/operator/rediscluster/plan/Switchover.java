package io.redtier.operator.rediscluster.plan;

import java.util.List;

/**
 * Planned failover by the sentinels; no acknowledged write is lost.
 *
 * @param primary the current primary
 * @param replicas those in sync with it, one of which the sentinels choose
 * @param sentinel the one that is to carry it out
 */
public record Switchover(NodeView primary, List<NodeView> replicas, SentinelView sentinel, String reason)
        implements Step {

    /** How every planned failover begins in {@code status.plan}, in mode Cluster, too. */
    public static final String NAME = "Failover from ";

    /** How long the primary's writes stay paused unless the operator renews or ends the pause. */
    public static final long PAUSE_MILLIS = 10_000;

    public Switchover {
        replicas = List.copyOf(replicas);
    }

    @Override
    public String describe() {
        return NAME + primary.pod();
    }
}
