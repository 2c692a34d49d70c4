package io.redtier.operator.rediscluster.plan;

import java.util.Optional;

/**
 * Makes a Redis node replicate from the relay, in Standalone and Sentinel mode. Immutable.
 *
 * @param former the Redis node that replicated from the relay so far, and now replicates from {@code node}
 */
public record FollowRelay(NodeView node, String host, int port, Optional<NodeView> former, String reason)
        implements Step {

    @Override
    public String describe() {
        return "Replicate " + node.pod() + " from the source";
    }
}
