package io.redtier.operator.rediscluster.model;

import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.ShardsView;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The pods that are absent or whose container does not run. Their time counts only while another Redis node answers,
 * because the pods of a RedisCluster that was down for hours also return one by one. Immutable.
 *
 * @param since when the wait for each pod began, by the pod's name
 */
public record StoppedPods(Map<String, Instant> since) {

    public static final StoppedPods NONE = new StoppedPods(Map.of());

    /** With less time, the first pod of an ordinary start would get all slots, and most would have to be migrated. */
    private static final Duration MIN_GRACE = Duration.ofMinutes(1);

    public StoppedPods {
        since = Map.copyOf(since);
    }

    /** Returns the state after another observation. */
    public StoppedPods after(ShardsView view, Instant now) {
        if (view.up().isEmpty()) {
            return NONE;
        }
        return new StoppedPods(view.nodes().stream()
                .filter(node -> node.isStopped() || node.node().state() == State.UNUSED)
                .collect(Collectors.toMap(ShardNode::pod, node -> since.getOrDefault(node.pod(), now))));
    }

    /** Returns the names of the pods that have had {@code grace}, and at least a minute, to start. */
    public Set<String> overdue(Duration grace, Instant now) {
        Instant limit = now.minus(grace.compareTo(MIN_GRACE) > 0 ? grace : MIN_GRACE);
        return since.keySet().stream()
                .filter(pod -> !since.get(pod).isAfter(limit))
                .collect(Collectors.toSet());
    }
}
