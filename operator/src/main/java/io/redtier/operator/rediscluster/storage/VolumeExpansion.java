package io.redtier.operator.rediscluster.storage;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.status.ServerRefusal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Expands the volumes of a RedisCluster with its spec, while its pods run. What the API server has refused is asked for
 * again only when the claim or the wanted size has changed, or after a while; losing the memory of it costs one more
 * request. Thread-safe.
 */
public final class VolumeExpansion {

    /** A StorageClass that is allowed to grow meanwhile is noticed after so long at the latest. */
    static final Duration PAUSE = Duration.ofMinutes(5);

    private static final String STORAGE = "storage";

    private final Clock clock;

    /** By UID of the RedisCluster. */
    private final Slot<List<Refusal>> refused;

    private record Refusal(String claimUid, String claimVersion, Quantity wanted, Instant since, String words) {

        boolean isAbout(PersistentVolumeClaim claim, Quantity size) {
            return claimUid.equals(claim.getMetadata().getUid())
                    && claimVersion.equals(claim.getMetadata().getResourceVersion())
                    && wanted.equals(size);
        }
    }

    public VolumeExpansion(ClusterMemory memory, Clock clock) {
        this.refused = memory.slot();
        this.clock = clock;
    }

    /** Asks for what is missing; says so as long as a volume is smaller than the spec wants. */
    public Optional<BlockingError> expand(RedisCluster cluster, Context<RedisCluster> context) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return Optional.empty();
        }
        Quantity wanted = cluster.getSpec().getPersistence().getSize();
        Set<String> mounted = context.getSecondaryResourcesAsStream(Pod.class)
                .flatMap(pod -> pod.getSpec().getVolumes().stream())
                .map(Volume::getPersistentVolumeClaim)
                .filter(Objects::nonNull)
                .map(PersistentVolumeClaimVolumeSource::getClaimName)
                .collect(Collectors.toSet());
        // Those of pods that went in a scale-in grow when the pods come back.
        List<PersistentVolumeClaim> claims = context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                .filter(claim -> mounted.contains(claim.getMetadata().getName()))
                .toList();
        List<String> refusals = ask(
                cluster.getMetadata().getUid(),
                toAsk(claims, wanted),
                wanted,
                claim -> ask(claim, wanted, context.getClient()));
        return refusals.isEmpty() ? underWay(claims, wanted) : Optional.of(refused(refusals, wanted));
    }

    /**
     * Asks for each of these claims unless that is known to be refused.
     *
     * @param request throws what the API server answers
     * @return what stands in the way, in the words of the API server
     */
    List<String> ask(
            String clusterUid,
            List<PersistentVolumeClaim> claims,
            Quantity wanted,
            Consumer<PersistentVolumeClaim> request) {
        Instant now = clock.instant();
        List<Refusal> known = refused.getOrDefault(clusterUid, List.of());
        List<Refusal> valid = new ArrayList<>();
        List<String> words = new ArrayList<>();
        for (PersistentVolumeClaim claim : claims) {
            Optional<Refusal> before = known.stream()
                    .filter(refusal -> refusal.isAbout(claim, wanted))
                    .filter(refusal -> refusal.since().plus(PAUSE).isAfter(now))
                    .findFirst();
            if (before.isPresent()) {
                valid.add(before.get());
                words.add(before.get().words());
                continue;
            }
            try {
                request.accept(claim);
            } catch (KubernetesClientException e) {
                // Whatever it was, nothing else may wait for it.
                words.add(ServerRefusal.advice(e));
                if (ServerRefusal.is(e)) {
                    valid.add(new Refusal(
                            claim.getMetadata().getUid(),
                            claim.getMetadata().getResourceVersion(),
                            wanted,
                            now,
                            ServerRefusal.advice(e)));
                }
            }
        }
        if (valid.isEmpty()) {
            refused.remove(clusterUid);
        } else {
            refused.put(clusterUid, valid);
        }
        return words;
    }

    /** Bound claims that ask for less. Others can't grow yet. */
    static List<PersistentVolumeClaim> toAsk(Collection<PersistentVolumeClaim> claims, Quantity wanted) {
        return claims.stream()
                .filter(claim -> claim.getSpec().getVolumeName() != null)
                .filter(claim ->
                        isLess(claim.getSpec().getResources().getRequests().get(STORAGE), wanted))
                .sorted(Comparator.comparing(claim -> claim.getMetadata().getName()))
                .toList();
    }

    private static void ask(PersistentVolumeClaim claim, Quantity wanted, KubernetesClient client) {
        client.persistentVolumeClaims()
                .inNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"resources\": {\"requests\": {\"storage\": \"%s\"}}}}".formatted(wanted));
    }

    private static BlockingError refused(List<String> refusals, Quantity wanted) {
        return new BlockingError(
                ConfigurationApplied.VOLUMES_NOT_RESIZED,
                "the volumes are unchanged, because the API server rejected their expansion to " + wanted + ": "
                        + Listing.clauses(refusals)
                        + ". Set allowVolumeExpansion: true in their StorageClass if its driver supports it, or "
                        + "move the data to a new RedisCluster; all other changes are applied, and the operator "
                        + "retries every "
                        + PAUSE.toMinutes() + " minutes");
    }

    /** What a person has to know until every volume is as large as wanted. */
    static Optional<BlockingError> underWay(Collection<PersistentVolumeClaim> claims, Quantity wanted) {
        String small = claims.stream()
                .filter(claim -> isLess(capacity(claim), wanted))
                .map(claim -> claim.getMetadata().getName() + " has " + capacity(claim))
                .sorted()
                .collect(Listing.names());
        return small.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(
                        ConfigurationApplied.RESIZING_VOLUMES,
                        "the volumes are being expanded to " + wanted + ": " + small
                                + ". If this persists, run kubectl describe pvc, and restart the "
                                + "pod if a file system resize is pending"));
    }

    private static Quantity capacity(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getStatus())
                .map(PersistentVolumeClaimStatus::getCapacity)
                .map((Map<String, Quantity> capacity) -> capacity.get(STORAGE))
                .orElse(null);
    }

    private static boolean isLess(Quantity present, Quantity wanted) {
        return present != null && Quantity.getAmountInBytes(present).compareTo(Quantity.getAmountInBytes(wanted)) < 0;
    }
}
