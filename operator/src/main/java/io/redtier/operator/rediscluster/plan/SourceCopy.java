package io.redtier.operator.rediscluster.plan;

import java.util.List;

/**
 * The Redis nodes that hold the copy of a source. Immutable.
 *
 * @param followers for each shard of the source, in order, the Redis node that replicates from the relay and will be
 *     the primary; empty while any shard has no such node
 * @param promotion the steps that make the followers writable primaries; empty if there are no followers, and when the
 *     promotion is complete
 * @param promoted whether the promotion is complete, so that the ordinary planner can take over
 */
public record SourceCopy(List<NodeView> followers, List<Step> promotion, boolean promoted) {

    public SourceCopy {
        followers = List.copyOf(followers);
        promotion = List.copyOf(promotion);
    }
}
