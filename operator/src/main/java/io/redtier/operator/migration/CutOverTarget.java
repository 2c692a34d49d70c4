package io.redtier.operator.migration;

import io.redtier.operator.externalredis.Obstacle;
import java.util.List;

/** The RedisCluster's side of a cut-over. */
interface CutOverTarget {

    /** Returns the slots of each shard that the RedisCluster follows. Empty outside Cluster mode. */
    List<String> slots();

    /** Connects to the node that replicates the shard with this index, and that {@link #promote} makes writable. */
    Node open(int shard) throws Obstacle;

    PromotionGate gate();

    /** Returns whether a promotion is recorded, without using a cache. */
    boolean isCommitted();

    /**
     * Records the promotion durably, which cannot be undone.
     *
     * @throws Obstacle if the promotion was certainly not recorded. After any other exception, it may have been
     */
    void commit(String writeCounters) throws Obstacle;

    void promote();
}
