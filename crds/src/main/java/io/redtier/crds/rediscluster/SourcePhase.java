package io.redtier.crds.rediscluster;

/** How far a RedisCluster has got with copying its source. */
public enum SourcePhase {
    /** The source has not passed the checks yet. */
    Checking,
    /** The source has passed the checks of a dry run. */
    Checked,
    /** The Redis nodes are receiving a snapshot of the source. */
    Copying,
    /** The copy is complete and receives every write. */
    Following,
    /** The copy receives no writes at present. The condition Following gives the reason. */
    Interrupted,
    /** The promotion is decided, and the Redis nodes are becoming writable. */
    Promoting,
    /** The RedisCluster is independent of the source. */
    Promoted
}
