package io.redtier.operator.rediscluster.persistence;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.DataVolumes;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides whether a failed rolling update may return to pods without volumes. Pure. */
public final class VolumeRollback {

    private VolumeRollback() {}

    /**
     * Returns whether a rollback would abandon a volume that may hold the only copy of its data. That is ruled out only
     * if no claim is bound, or if primaries without a volume serve all data.
     *
     * @param set the StatefulSet of the Redis pods
     * @param primaries the names of the primaries that answer
     * @param slots empty unless the mode is Cluster
     */
    public static boolean risksData(
            RedisCluster cluster,
            StatefulSet set,
            Collection<Pod> pods,
            Collection<PersistentVolumeClaim> claims,
            Set<String> primaries,
            Optional<SlotOwnership> slots) {
        return SetReplacement.hasClaims(set)
                && DataVolumes.isMissingIn(TemplateRollback.lastWorking(set).getSpec())
                && claims.stream()
                        .anyMatch(claim -> claim.getSpec().getVolumeName() != null
                                && RetainedVolumes.ordinal(cluster, claim).isPresent())
                && !isServedWithoutVolumes(pods, primaries, slots);
    }

    private static boolean isServedWithoutVolumes(
            Collection<Pod> pods, Set<String> primaries, Optional<SlotOwnership> slots) {
        Set<String> serving = DataVolumes.podsWithout(pods)
                .map(pod -> pod.getMetadata().getName())
                .filter(primaries::contains)
                .collect(Collectors.toSet());
        return slots.map(ownership -> ownership.shards().stream()
                                .filter(shard ->
                                        serving.contains(shard.primary().pod()))
                                .mapToInt(shard -> shard.slots().count())
                                .sum()
                        == Slots.COUNT)
                .orElse(!serving.isEmpty());
    }
}
