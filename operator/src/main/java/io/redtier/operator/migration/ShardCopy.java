package io.redtier.operator.migration;

import io.redtier.crds.conditions.MigrationConditions.Promoted;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A primary of the source, and the Redis node of the RedisCluster that replicates it. Not thread-safe. */
record ShardCopy(Node source, Node copy) {

    private static final Duration POLL = Duration.ofMillis(2);

    /**
     * Waits until each copy has applied everything that its source had written when this method was called.
     *
     * @throws Obstacle if a copy does not replicate its source, or is still behind after {@code limit}
     */
    static void awaitAll(List<ShardCopy> shards, Duration limit) throws Obstacle {
        long deadline = System.nanoTime() + limit.toNanos();
        Concurrently.map(shards, shard -> shard.await(deadline));
    }

    /** Returns the offset that the copy has reached. */
    private long await(long deadline) throws Obstacle {
        InfoReply goal = source.replication();
        if (!goal.isPrimary()) {
            throw failover(source);
        }
        while (true) {
            InfoReply state = copy.replication();
            if (state.isPrimary() || !state.isLinkUp() || !state.replicationId().equals(goal.replicationId())) {
                throw new Obstacle(
                        Promoted.COPY_NOT_FOLLOWING,
                        "pod " + copy.name() + " is not in sync with " + source.name()
                                + "; the promotion continues when it is. See the condition Following");
            }
            if (state.offset() >= goal.offset()) {
                return state.offset();
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new Obstacle(
                        Promoted.COPY_BEHIND,
                        "pod " + copy.name() + " is " + (goal.offset() - state.offset()) + " bytes behind "
                                + source.name()
                                + "; the promotion is retried. If this persists, reduce the write load");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    static Obstacle failover(Node node) {
        return new Obstacle(
                Promoted.SOURCE_FAILOVER,
                "the role of " + node.name() + " in the source has changed; the promotion is retried");
    }
}
