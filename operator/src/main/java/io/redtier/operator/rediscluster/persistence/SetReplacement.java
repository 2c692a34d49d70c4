package io.redtier.operator.rediscluster.persistence;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces the StatefulSet of running Redis pods, because its claim templates are immutable. The pods lose their owner,
 * and the new StatefulSet adopts them.
 */
public final class SetReplacement {

    /** The garbage collector usually needs less than a second. After a timeout, a later reconciliation continues. */
    private static final Duration DELETION_TIME = Duration.ofSeconds(10);

    /** Failovers do not wait longer than this for Kubernetes to transfer the pods. */
    private static final Duration TRANSFER_TIME = Duration.ofSeconds(30);

    private SetReplacement() {}

    public static boolean hasClaims(StatefulSet set) {
        return !set.getSpec().getVolumeClaimTemplates().isEmpty();
    }

    /** Returns whether {@code desired} adds or removes the claim template, or changes its StorageClass. */
    public static boolean isNeeded(StatefulSet actual, StatefulSet desired) {
        return !storageClasses(actual).equals(storageClasses(desired));
    }

    private static List<Optional<String>> storageClasses(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .map(claim -> Optional.ofNullable(claim.getSpec().getStorageClassName()))
                .toList();
    }

    /** Deletes the StatefulSet without its pods, and waits until it is gone. Returns whether {@code desired} can be created. */
    public static boolean makeRoomFor(StatefulSet desired, KubernetesClient client) {
        // The cached StatefulSet may be outdated.
        StatefulSet live = client.resource(desired).get();
        if (live == null) {
            return true;
        }
        if (!isNeeded(live, desired) || live.getMetadata().getOwnerReferences().isEmpty()) {
            return false;
        }
        client.resource(live)
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .withTimeout(DELETION_TIME.toSeconds(), TimeUnit.SECONDS)
                .delete();
        return true;
    }

    /**
     * Returns whether pods are leaving or joining a StatefulSet. The operator would observe only some of them, and could
     * promote a replica while its primary runs.
     */
    public static boolean isTransferringPods(StatefulSet set, Collection<Pod> pods, Instant now) {
        if (set.isMarkedForDeletion()) {
            return set.hasFinalizer("orphan") && isRecent(set.getMetadata().getDeletionTimestamp(), now);
        }
        return isRecent(set.getMetadata().getCreationTimestamp(), now)
                && podsNamedAfter(set, pods)
                        .anyMatch(pod -> pod.getMetadata().getOwnerReferences().isEmpty()
                                || (!pod.hasOwnerReferenceFor(set) && !pod.isMarkedForDeletion()));
    }

    private static boolean isRecent(String timestamp, Instant now) {
        return Instant.parse(timestamp).plus(TRANSFER_TIME).isAfter(now);
    }

    /** Returns the number of replicas with which a new StatefulSet deletes none of the pods that it adopts. */
    public static int replicasToAdopt(StatefulSet set, Collection<Pod> pods) {
        return podsNamedAfter(set, pods)
                .filter(pod -> pod.getMetadata().getOwnerReferences().isEmpty() && !pod.isMarkedForDeletion())
                .mapToInt(pod -> NodeView.ordinalOf(pod.getMetadata().getName()) + 1)
                .max()
                .orElse(0);
    }

    private static Stream<Pod> podsNamedAfter(StatefulSet set, Collection<Pod> pods) {
        Pattern name = Pattern.compile(set.getMetadata().getName() + "-\\d{1,4}");
        return pods.stream()
                .filter(pod -> name.matcher(pod.getMetadata().getName()).matches());
    }
}
