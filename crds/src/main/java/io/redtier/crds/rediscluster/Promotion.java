package io.redtier.crds.rediscluster;

/** How a RedisCluster stops following its source. */
public enum Promotion {
    /** The operator stops writes on the source, and waits for the last write. */
    StopWrites,
    /** The user has stopped all writers. The operator waits for the last write, and does not modify the source. */
    WritesStopped,
    /** The source is gone. Writes that were not replicated are lost. */
    Force
}
