package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which volumes do not count as a copy of the data. A volume that is not loadable loses its data with the
 * Redis process. A volume whose claim is being deleted survives the process, and loses its data with the pod. Pure.
 */
public final class DataVolumes {

    private DataVolumes() {}

    /**
     * A bound PersistentVolumeClaim that Kubernetes removes as soon as its pod is gone. A deletion cannot be undone.
     *
     * @param volume name of the PersistentVolume
     */
    public record DeletedClaim(String pod, String name, String uid, String volume) {}

    /** Returns whether a pod keeps Redis's files in an emptyDir, and not on a PersistentVolume. */
    public static boolean isMissingIn(PodSpec pod) {
        return pod.getVolumes().stream()
                .anyMatch(volume -> ClusterNames.DATA_VOLUME.equals(volume.getName()) && volume.getEmptyDir() != null);
    }

    /** Returns the Redis pods without a PersistentVolume. */
    public static Stream<Pod> podsWithout(Collection<Pod> pods) {
        return pods.stream()
                .filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .filter(pod -> isMissingIn(pod.getSpec()));
    }

    /** Returns why a restart of Redis would not restore the node's data from its volume; empty if it would. */
    public static Optional<String> whyNotLoadable(NodeView node) {
        return switch (node.data().storage().files()) {
            case TURNED_OFF -> Optional.of("its append-only file is turned off");
            case NOT_WRITTEN -> Optional.of("its append-only file has not been written yet");
            default ->
                Optional.of("its last attempt to write to its volume has failed")
                        .filter(any -> node.data().unsaved());
        };
    }

    /** Returns the claims of the RedisCluster that are being deleted, ordered by name. */
    public static List<DeletedClaim> deletedClaims(RedisCluster cluster, Collection<PersistentVolumeClaim> claims) {
        return claims.stream()
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() != null)
                .filter(claim ->
                        ClusterSpec.isPersistent(cluster) && claim.getSpec().getVolumeName() != null)
                .flatMap(claim -> RetainedVolumes.ordinal(cluster, claim).stream()
                        .map(ordinal -> new DeletedClaim(
                                ClusterNames.primary(cluster) + "-" + ordinal,
                                claim.getMetadata().getName(),
                                claim.getMetadata().getUid(),
                                claim.getSpec().getVolumeName())))
                .sorted(Comparator.comparing(DeletedClaim::name))
                .toList();
    }
}
