package io.redtier.operator.rediscluster.replacement;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.persistence.PersistenceProgress;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.Optional;
import java.util.function.Predicate;

/** The edit that adds persistence, for both models. */
public final class SimulatedPersistence {

    private SimulatedPersistence() {}

    public static void add(RedisCluster cluster) {
        cluster.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        if (cluster.getStatus() == null) {
            cluster.setStatus(new RedisClusterStatus());
        }
        cluster.getStatus().setPersistence(PersistenceMode.None);
    }

    /**
     * Writes the shipped decision to the status, and compares it with the model.
     *
     * @param hasFile whether the volume of a pod in the model holds the data of its Redis node
     */
    public static void report(
            RedisCluster cluster, ClusterState state, Predicate<String> hasVolume, Predicate<String> hasFile) {
        if (!ClusterSpec.isAddingPersistence(cluster)) {
            return;
        }
        PersistenceMode mode = PersistenceProgress.of(
                        cluster, Optional.empty(), state.nodes(), hasVolume.and(state.readyPods()::contains))
                .inEffect();
        if (mode != PersistenceMode.None
                && !state.nodes().stream().map(NodeView::pod).allMatch(hasFile)) {
            throw new AssertionError("persistence is reported before every pod has a complete file");
        }
        cluster.getStatus().setPersistence(mode);
    }
}
