package io.redtier.operator.rediscluster.storage;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.status.ServerRefusal;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Replaces PersistentVolumeClaims without a volume, so that a StorageClass can be corrected; also those that an earlier
 * RedisCluster of the same name has left. One with a volume is never touched. Stateless.
 */
public final class UnboundClaims {

    private UnboundClaims() {}

    /**
     * What has to go before claims of the wanted class can be made.
     *
     * @param set the StatefulSet, whose templates nobody can change; empty when it may stay
     * @param claims without a volume
     */
    record Outdated(Optional<StatefulSet> set, List<PersistentVolumeClaim> claims) {

        static final Outdated NOTHING = new Outdated(Optional.empty(), List.of());
    }

    /** @param set the one of the data pods, if there is any */
    static Outdated choose(RedisCluster cluster, Optional<StatefulSet> set, Collection<PersistentVolumeClaim> claims) {
        if (!ClusterSpec.isDurable(cluster)) {
            // The StatefulSet may have pods with the only copy of the data, so it is never deleted here.
            return new Outdated(
                    Optional.empty(),
                    set.stream()
                            .flatMap(present -> claims.stream().filter(claim -> isLeftOver(cluster, present, claim)))
                            .toList());
        }
        String wanted = cluster.getSpec().getPersistence().getStorageClassName();
        List<PersistentVolumeClaim> ours = claims.stream()
                .filter(claim -> RetainedVolumes.ordinal(cluster, claim).isPresent())
                .toList();
        boolean corrected = ours.stream().allMatch(UnboundClaims::isEmpty)
                && set.stream()
                        .flatMap(present -> present.getSpec().getVolumeClaimTemplates().stream())
                        .anyMatch(template -> !Objects.equals(template.getSpec().getStorageClassName(), wanted));
        List<PersistentVolumeClaim> outdated = ours.stream()
                .filter(UnboundClaims::isEmpty)
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
                .filter(claim -> RetainedVolumes.isMadeForPods(cluster, claim))
                .filter(claim -> wanted == null
                        ? corrected || set.isEmpty()
                        : !wanted.equals(claim.getSpec().getStorageClassName()))
                .toList();
        return new Outdated(corrected ? set : Optional.empty(), outdated);
    }

    /** Removes what has to go; says so while it is being made anew, or what keeps it. */
    public static Optional<BlockingError> replace(RedisCluster cluster, Context<RedisCluster> context) {
        Outdated outdated = choose(
                cluster,
                ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class)).stream()
                        .filter(set -> set.getMetadata().getName().equals(ClusterNames.primary(cluster)))
                        .findFirst(),
                context.getSecondaryResources(PersistentVolumeClaim.class));
        if (outdated.equals(Outdated.NOTHING)) {
            return Optional.empty();
        }
        String names = outdated.claims().stream()
                .map(claim -> claim.getMetadata().getName())
                .sorted()
                .collect(Listing.names());
        try {
            remove(outdated, context);
        } catch (KubernetesClientException e) {
            return Optional.of(new BlockingError(
                    ConfigurationApplied.CLAIMS_NOT_REPLACED,
                    "unbound PersistentVolumeClaims could not be replaced, and the operator will retry: "
                            + ServerRefusal.advice(e)
                            + ". To delete them manually: kubectl delete pvc -n "
                            + cluster.getMetadata().getNamespace() + " " + names.replace(",", "")));
        }
        return Optional.of(new BlockingError(
                ConfigurationApplied.REPLACING_CLAIMS,
                "unbound PersistentVolumeClaims are being recreated from the spec: " + names));
    }

    private static void remove(Outdated outdated, Context<RedisCluster> context) {
        KubernetesClient client = context.getClient();
        outdated.set().ifPresent(set -> client.resource(set)
                .lockResourceVersion(set.getMetadata().getResourceVersion())
                .delete());
        for (PersistentVolumeClaim claim : outdated.claims()) {
            // The version: it is another one as soon as the claim has a volume.
            client.resource(claim)
                    .lockResourceVersion(claim.getMetadata().getResourceVersion())
                    .delete();
            // A pending pod that needs an unbound claim has never run.
            context.getSecondaryResourcesAsStream(Pod.class)
                    .filter(waiting -> "Pending".equals(waiting.getStatus().getPhase()))
                    .filter(waiting -> waiting.getSpec().getVolumes().stream()
                            .map(Volume::getPersistentVolumeClaim)
                            .anyMatch(used -> used != null
                                    && used.getClaimName()
                                            .equals(claim.getMetadata().getName())))
                    .forEach(waiting -> client.resource(waiting)
                            .lockResourceVersion(waiting.getMetadata().getResourceVersion())
                            .delete());
        }
    }

    private static boolean isEmpty(PersistentVolumeClaim claim) {
        return claim.getSpec().getVolumeName() == null;
    }

    /** Returns whether a claim without a volume precedes the StatefulSet that has added persistence, or has undone that. */
    private static boolean isLeftOver(RedisCluster cluster, StatefulSet set, PersistentVolumeClaim claim) {
        if (!isEmpty(claim)
                || claim.isMarkedForDeletion()
                || RetainedVolumes.ordinal(cluster, claim).isEmpty()) {
            return false;
        }
        if (set.getSpec().getVolumeClaimTemplates().isEmpty()) {
            return RetainedVolumes.isCreatedBy(cluster, claim);
        }
        // Timestamps have whole seconds, so the StorageClass is compared too if the template names one.
        String wanted =
                set.getSpec().getVolumeClaimTemplates().getFirst().getSpec().getStorageClassName();
        boolean otherClass = wanted != null && !wanted.equals(claim.getSpec().getStorageClassName());
        boolean older = Instant.parse(claim.getMetadata().getCreationTimestamp())
                .isBefore(Instant.parse(set.getMetadata().getCreationTimestamp()));
        return RetainedVolumes.isMadeForPods(cluster, claim) && (otherClass || older);
    }
}
