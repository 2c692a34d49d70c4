package io.redtier.operator.rediscluster.persistence;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Protects the retained volumes of an earlier RedisCluster of the same name, which a full sync would overwrite. Pure. */
public final class EarlierVolumes {

    private EarlierVolumes() {}

    /** Returns why persistence must not be added; empty once the pods' StatefulSet has claims. */
    public static Optional<BlockingError> objection(
            RedisCluster cluster, Collection<StatefulSet> sets, Collection<PersistentVolumeClaim> claims) {
        if (!ClusterSpec.isAddingPersistence(cluster)
                || ClusterPods.redisSet(cluster, sets)
                        .filter(SetReplacement::hasClaims)
                        .isPresent()) {
            return Optional.empty();
        }
        List<String> names = claims.stream()
                .filter(claim -> RetainedVolumes.ordinal(cluster, claim).isPresent())
                .filter(claim -> claim.getSpec().getVolumeName() != null)
                .filter(claim -> mayBeForeign(cluster, claim))
                .map(claim -> claim.getMetadata().getName())
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(
                        ConfigurationApplied.VOLUMES_OF_ANOTHER_CLUSTER,
                        "persistence is not added, because the pods would overwrite volumes that this RedisCluster has"
                                + " not created. Set spec.persistence.mode: None to keep them. Only if you no longer"
                                + " need their data: kubectl delete pvc -n "
                                + cluster.getMetadata().getNamespace() + " " + String.join(" ", names)));
    }

    /** Timestamps have whole seconds, so a claim from the second of the RedisCluster's creation may be older. */
    private static boolean mayBeForeign(RedisCluster cluster, PersistentVolumeClaim claim) {
        String created = claim.getMetadata().getCreationTimestamp();
        return !RetainedVolumes.isCreatedBy(cluster, claim)
                || created.equals(cluster.getMetadata().getCreationTimestamp());
    }
}
