package io.redtier.operator.rediscluster.eviction;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.util.List;
import java.util.Optional;

/** Describes the keys that are lost with the pods that the operator has deleted. Pure. */
public final class LostCaches {

    private LostCaches() {}

    /**
     * Returns a message for each restart of a Redis node whose keys exist nowhere else.
     *
     * @param observed the Redis nodes before the steps
     */
    public static List<String> of(RedisCluster cluster, ClusterObservation observed, List<Step> done) {
        if (ClusterSpec.isDurable(cluster)) {
            return List.of();
        }
        return done.stream()
                .filter(Restart.class::isInstance)
                .map(step -> ((Restart) step).pod().name())
                .filter(pod -> observed.onlyCopies().contains(pod))
                .flatMap(pod ->
                        observed.nodes().stream().filter(node -> node.pod().equals(pod)))
                .flatMap(
                        node -> keys(node, observed).stream()
                                .map(
                                        keys -> "the restart of " + node.pod() + " loses " + keys
                                                + ", which no other Redis node has. Replicas or persistence keep the keys through a restart"))
                .toList();
    }

    private static Optional<String> keys(NodeView node, ClusterObservation observed) {
        if (!node.isUp()) {
            return Optional.of("an unknown number of keys")
                    .filter(any -> observed.nodes().size() == 1 && node.state() == NodeView.State.UNREACHABLE);
        }
        // The primary of a replica that is out of sync still has the keys, unless it is a source that is gone.
        boolean holdsOwnKeys = node.isPrimary() || observed.nodes().size() == 1;
        return Optional.of(node.data().keys())
                .filter(keys -> keys > 0 && holdsOwnKeys)
                .map(keys -> keys + " keys");
    }
}
