package io.redtier.operator.rediscluster.fleet;

/** What the operator's own change to one RedisCluster needs from {@link FleetRollouts}. */
public enum Demand {
    /** There is no such change. */
    NONE,
    /** The rolling update can start or continue. */
    READY,
    /** A rolling update that has a place keeps it, but none starts. */
    UNHEALTHY,
    /** The change waits for an approval, the maintenance window, the end of a pause, or a correction. */
    BLOCKED,
    /** The rolling update has made no progress within its deadline. */
    STALLED,
    /** The pods failed with the new template. */
    ROLLED_BACK
}
