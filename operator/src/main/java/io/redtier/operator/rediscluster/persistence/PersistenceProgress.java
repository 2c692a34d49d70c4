package io.redtier.operator.rediscluster.persistence;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.VolumesDurable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * How far the addition of persistence has come. Pure.
 *
 * @param wanted the mode of the spec
 * @param lacking the names of the pods without a complete file on a volume; empty unless persistence is being added
 * @param reversible whether a failed update would still return to a pod template without a volume
 */
public record PersistenceProgress(PersistenceMode wanted, List<String> lacking, boolean reversible) {

    /**
     * Returns the progress. Once persistence is in effect, no later state of a pod takes it back.
     *
     * @param set the StatefulSet of the Redis pods
     * @param nodes one entry for every Redis pod that is wanted or exists
     * @param readyOnVolume whether the named pod is ready and has a volume
     */
    public static PersistenceProgress of(
            RedisCluster cluster, Optional<StatefulSet> set, List<NodeView> nodes, Predicate<String> readyOnVolume) {
        PersistenceMode wanted = cluster.getSpec().getPersistence().getMode();
        return new PersistenceProgress(
                wanted,
                nodes.stream()
                        .filter(node -> ClusterSpec.isAddingPersistence(cluster))
                        .filter(node -> !readyOnVolume.test(node.pod()) || !hasCompleteFile(node, wanted))
                        .map(NodeView::pod)
                        .toList(),
                ClusterSpec.isAddingPersistence(cluster)
                        && set.filter(present -> DataVolumes.isMissingIn(
                                        TemplateRollback.lastWorking(present).getSpec()))
                                .isPresent());
    }

    /** A replica with snapshots keeps the file of its full sync. */
    private static boolean hasCompleteFile(NodeView node, PersistenceMode wanted) {
        NodeStorage storage = node.data().storage();
        return node.isUp()
                && (node.isPrimary() || node.data().linkUp())
                && storage.files() == FileState.CURRENT
                && !storage.writeFailed()
                && storage.appendOnly() == (wanted == PersistenceMode.AppendOnly);
    }

    /** Returns a corrected status if the stored one was written too early to say that one of its pods lacks a volume. */
    public static Optional<RedisClusterStatus> correction(RedisCluster cluster, Collection<Pod> pods) {
        if (cluster.getStatus() == null
                || !ClusterSpec.isDurable(cluster)
                || DataVolumes.podsWithout(pods).findAny().isEmpty()) {
            return Optional.empty();
        }
        RedisClusterStatus status = Serialization.clone(cluster.getStatus());
        status.setPersistence(PersistenceMode.None);
        return Optional.of(status);
    }

    /** Returns the value of {@code status.persistence}. */
    public PersistenceMode inEffect() {
        return lacking.isEmpty() && !reversible ? wanted : PersistenceMode.None;
    }

    public Optional<StatusCondition> condition() {
        if (inEffect() == wanted) {
            return Optional.empty();
        }
        String until = lacking.isEmpty()
                ? "the rolling update has finished"
                : "these pods have a complete file on a volume: " + Listing.names(lacking);
        return Optional.of(VolumesDurable.ADDING_PERSISTENCE.with(
                "persistence is not in effect until " + until + ". To undo the edit, set spec.persistence.mode: None"));
    }
}
