package io.redtier.operator.rediscluster.persistence;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The work of the StatefulSet controller while a pod lacks its volume. That controller tries to add the volume to the
 * running pod, fails, and then neither creates nor deletes the pods with higher ordinals.
 *
 * @param missing the claims and pods to create, in this order
 * @param unwanted the pods to delete, because they have ended or exceed the number of replicas
 */
public record PodSupply(List<HasMetadata> missing, List<Pod> unwanted) {

    private static final PodSupply NOTHING = new PodSupply(List.of(), List.of());
    private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

    /** Returns what the controller of {@code set} cannot do now. Pure. */
    public static PodSupply of(StatefulSet set, Collection<Pod> pods, Collection<PersistentVolumeClaim> claims) {
        if (!SetReplacement.hasClaims(set)
                || set.isMarkedForDeletion()
                || DataVolumes.podsWithout(pods).noneMatch(pod -> pod.hasOwnerReferenceFor(set))
                || !RollingSet.of(set, pods).observed()) {
            return NOTHING;
        }
        int replicas = set.getSpec().getReplicas();
        Set<String> names = pods.stream().map(PodSupply::name).collect(Collectors.toSet());
        List<HasMetadata> missing = new ArrayList<>();
        for (int ordinal = 0; ordinal < replicas; ordinal++) {
            String name = name(set) + "-" + ordinal;
            if (!names.contains(name)) {
                missing.addAll(objectsOf(set, name, claims));
            }
        }
        return new PodSupply(
                missing,
                pods.stream()
                        .filter(pod -> pod.hasOwnerReferenceFor(set) && !pod.isMarkedForDeletion())
                        .filter(pod -> NodeView.ordinalOf(name(pod)) >= replicas
                                || ENDED.contains(String.valueOf(pod.getStatus().getPhase())))
                        .toList());
    }

    /** A pod waits while its previous claim is being deleted. */
    private static List<HasMetadata> objectsOf(StatefulSet set, String name, Collection<PersistentVolumeClaim> claims) {
        Pod pod = PodAdmission.pod(set, set.getSpec().getTemplate(), name);
        pod.getMetadata().getLabels().put(ClusterPods.REVISION, set.getStatus().getUpdateRevision());
        PersistentVolumeClaim template = set.getSpec().getVolumeClaimTemplates().getFirst();
        PersistentVolumeClaim claim = new PersistentVolumeClaimBuilder(template)
                .editMetadata()
                .withName(name(template) + "-" + name)
                .withNamespace(set.getMetadata().getNamespace())
                .addToLabels(set.getSpec().getSelector().getMatchLabels())
                .endMetadata()
                .withStatus(null)
                .build();
        return claims.stream()
                .filter(present -> name(present).equals(name(claim)))
                .findFirst()
                .map(present -> present.isMarkedForDeletion() ? List.<HasMetadata>of() : List.<HasMetadata>of(pod))
                .orElse(List.of(claim, pod));
    }

    private static String name(HasMetadata object) {
        return object.getMetadata().getName();
    }

    /** Creates and deletes the objects, and returns the first failure. */
    public Optional<BlockingError> execute(KubernetesClient client) {
        try {
            for (Pod pod : unwanted) {
                ignoreConflict(() -> client.resource(pod)
                        .lockResourceVersion(pod.getMetadata().getResourceVersion())
                        .delete());
            }
            missing.forEach(
                    object -> ignoreConflict(() -> client.resource(object).create()));
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(new BlockingError(
                    ConfigurationApplied.APPLY_REFUSED,
                    "a Redis pod could not be replaced by one with a volume: " + ServerRefusal.advice(e)
                            + ". The operator retries. To undo the edit, set spec.persistence.mode: None"));
        }
    }

    /** The controller may have been faster, or the cache outdated. */
    private static void ignoreConflict(Runnable request) {
        try {
            request.run();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }
}
