package io.redtier.operator.rediscluster.storage;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks PersistentVolumeClaims: reports those without a volume, and retained ones of another StorageClass than the
 * spec names. Pure.
 */
public final class VolumeClasses {

    /** A volume is made in less, where there is one to be had. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private VolumeClasses() {}

    public static Optional<BlockingError> problem(
            RedisCluster cluster, Collection<PersistentVolumeClaim> claims, Instant now) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return Optional.empty();
        }
        List<PersistentVolumeClaim> ours = claims.stream()
                .filter(claim -> RetainedVolumes.ordinal(cluster, claim)
                        .filter(ordinal -> ordinal < ClusterSpec.dataPods(cluster))
                        .isPresent())
                .toList();
        String wanted = cluster.getSpec().getPersistence().getStorageClassName();
        Predicate<PersistentVolumeClaim> isOfAnother = claim -> wanted != null
                && claim.getSpec().getStorageClassName() != null
                && !claim.getSpec().getStorageClassName().equals(wanted);
        List<PersistentVolumeClaim> empty = ours.stream()
                .filter(claim -> claim.getSpec().getVolumeName() == null)
                .filter(claim -> isOfAnother.test(claim) || isLate(claim, now))
                .toList();
        if (!empty.isEmpty()) {
            return Optional.of(missing(cluster, empty));
        }
        List<PersistentVolumeClaim> others = ours.stream().filter(isOfAnother).toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(
                        ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS,
                        "retained volumes keep their StorageClass, although the spec requests StorageClass " + wanted
                                + ": "
                                + names(others) + ". " + replacement(cluster)));
    }

    /** The condition Ready is True while a replica is missing or still syncs, so it does not show a second copy. */
    private static String replacement(RedisCluster cluster) {
        int primaries =
                ClusterSpec.isSharded(cluster) ? ClusterSpec.shards(cluster).shards() : 1;
        return ClusterSpec.dataPods(cluster) <= primaries
                ? "Each volume holds the only copy of its data. To change the StorageClass, restore a backup into a"
                        + " new RedisCluster"
                : "Replace one volume at a time, and only while the condition TopologyHealthy is True: kubectl delete"
                        + " pvc --wait=false -n " + cluster.getMetadata().getNamespace()
                        + " <claim>, then delete its pod";
    }

    private static boolean isLate(PersistentVolumeClaim claim, Instant now) {
        return Optional.ofNullable(claim.getMetadata().getCreationTimestamp())
                .map(Instant::parse)
                .filter(made -> made.plus(PATIENCE).isBefore(now))
                .isPresent();
    }

    private static BlockingError missing(RedisCluster cluster, List<PersistentVolumeClaim> empty) {
        String namespace = " -n " + cluster.getMetadata().getNamespace();
        String claims = empty.stream()
                .map(claim -> " " + claim.getMetadata().getName())
                .sorted()
                .collect(Collectors.joining());
        return new BlockingError(
                ConfigurationApplied.VOLUMES_MISSING,
                "no volume is bound to " + names(empty) + ". kubectl describe pvc" + namespace + claims
                        + " shows why. If the StorageClass is wrong, correct "
                        + "spec.persistence.storageClassName: unbound claims are recreated");
    }

    private static String names(List<PersistentVolumeClaim> claims) {
        return claims.stream()
                .map(claim -> claim.getMetadata().getName() + " (StorageClass "
                        + claim.getSpec().getStorageClassName() + ")")
                .sorted()
                .collect(Listing.names());
    }
}
