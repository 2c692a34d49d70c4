package io.redtier.operator.rediscluster.storage;

import io.fabric8.kubernetes.api.model.HasMetadata;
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
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.status.ServerRefusal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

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
                    claims.stream()
                            .filter(claim -> isLeftOver(cluster, set, claim))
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

    /**
     * Deletes the unbound claims before a StatefulSet is created while persistence is being added. Afterwards, a claim with
     * a wrong StorageClass would look like one of the default class. The caches may lack a claim that was just created.
     */
    public static void deleteBeforeNewSet(RedisCluster cluster, KubernetesClient client) {
        if (!ClusterSpec.isAddingPersistence(cluster)) {
            return;
        }
        String namespace = cluster.getMetadata().getNamespace();
        Map<String, String> labels =
                Map.of(Labels.CLUSTER, cluster.getMetadata().getName());
        List<PersistentVolumeClaim> claims = client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withLabels(labels)
                .list()
                .getItems();
        for (PersistentVolumeClaim claim :
                choose(cluster, Optional.empty(), claims).claims()) {
            // Nothing recreates the pod now, and after a failure the claim is still there to be found.
            waitingFor(
                            claim,
                            client.pods()
                                    .inNamespace(namespace)
                                    .withLabels(labels)
                                    .list()
                                    .getItems())
                    .forEach(pod -> deleteUnchanged(pod, client));
            deleteUnchanged(claim, client);
        }
    }

    private static void remove(Outdated outdated, Context<RedisCluster> context) {
        KubernetesClient client = context.getClient();
        outdated.set().ifPresent(set -> deleteUnchanged(set, client));
        for (PersistentVolumeClaim claim : outdated.claims()) {
            deleteUnchanged(claim, client);
            waitingFor(claim, context.getSecondaryResources(Pod.class)).forEach(pod -> deleteUnchanged(pod, client));
        }
    }

    /** A claim has another resource version as soon as it is bound, and a pod as soon as it runs. */
    private static void deleteUnchanged(HasMetadata object, KubernetesClient client) {
        client.resource(object)
                .lockResourceVersion(object.getMetadata().getResourceVersion())
                .delete();
    }

    /** A pending pod that needs an unbound claim has never run. */
    private static Stream<Pod> waitingFor(PersistentVolumeClaim claim, Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> "Pending".equals(pod.getStatus().getPhase()))
                .filter(pod -> pod.getSpec().getVolumes().stream()
                        .map(Volume::getPersistentVolumeClaim)
                        .anyMatch(used -> used != null
                                && used.getClaimName()
                                        .equals(claim.getMetadata().getName())));
    }

    private static boolean isEmpty(PersistentVolumeClaim claim) {
        return claim.getSpec().getVolumeName() == null;
    }

    /** Returns whether a claim without a volume comes from an earlier StatefulSet, while persistence is not in effect. */
    private static boolean isLeftOver(RedisCluster cluster, Optional<StatefulSet> set, PersistentVolumeClaim claim) {
        if (!isEmpty(claim)
                || claim.isMarkedForDeletion()
                || RetainedVolumes.ordinal(cluster, claim).isEmpty()
                || !RetainedVolumes.isMadeForPods(cluster, claim)) {
            return false;
        }
        if (set.isEmpty()) {
            return ClusterSpec.isAddingPersistence(cluster);
        }
        List<PersistentVolumeClaim> templates = set.get().getSpec().getVolumeClaimTemplates();
        if (templates.isEmpty()) {
            return RetainedVolumes.isCreatedBy(cluster, claim);
        }
        String wanted = templates.getFirst().getSpec().getStorageClassName();
        return wanted != null && !wanted.equals(claim.getSpec().getStorageClassName());
    }
}
