package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.connection.PodOwnership;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pods of a RedisCluster: those whose StatefulSet is owned by this very RedisCluster. A name or a label proves
 * nothing, an earlier RedisCluster of the same name may have left pods behind. Immutable; built by pure functions.
 *
 * @param data one entry for each data pod that is wanted or exists, by ordinal; also for each that the StatefulSet is
 *     to have, though the spec wants fewer by now
 * @param dataReplicas number of data pods that the StatefulSet is to have; while there is none, as many as it takes to
 *     see the data on volumes that were kept, or 0
 * @param sentinels one entry for each sentinel pod that exists, by ordinal
 * @param ready names of the pods that are ready
 * @param deletions the end of the grace period of each terminating pod, by the pod's name
 */
public record ClusterPods(
        List<PodRef> data,
        int dataReplicas,
        List<PodRef> sentinels,
        Set<String> ready,
        Map<String, Instant> deletions) {

    /** The label of a pod that names the revision of its StatefulSet. */
    public static final String REVISION = "controller-revision-hash";

    /** How long the kubelet may take to kill a container after its grace period. */
    private static final Duration KILL_TIME = Duration.ofSeconds(30);

    /** Creates the pods of a RedisCluster in which no pod is terminating. */
    public ClusterPods(List<PodRef> data, int dataReplicas, List<PodRef> sentinels, Set<String> ready) {
        this(data, dataReplicas, sentinels, ready, Map.of());
    }

    /** @param zones the zone of each pod; asked for in mode Cluster alone, where the operator spreads the copies */
    public static ClusterPods of(
            RedisCluster cluster,
            Collection<StatefulSet> statefulSets,
            Collection<Pod> pods,
            Collection<PersistentVolumeClaim> claims,
            Function<Pod, String> zones) {
        Set<String> unbound = claims.stream()
                .filter(claim -> !Restoration.isUnderWay(cluster))
                .filter(ClusterPods::isWithoutVolume)
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toSet());
        List<StatefulSet> owned = owned(cluster, statefulSets);
        List<Pod> ours = PodOwnership.pods(owned, pods).stream()
                // Whether an exporter is ready says nothing of the RedisCluster.
                .filter(pod ->
                        !Labels.EXPORTER.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .toList();
        int dataReplicas = dataReplicas(cluster, owned)
                .orElseGet(() -> RetainedVolumes.of(cluster, claims).pods());
        int expected = Math.max(ClusterSpec.dataPods(cluster), dataReplicas);
        return new ClusterPods(
                withAbsent(
                        cluster,
                        expected,
                        unbound,
                        refs(ours, Labels.REDIS, unbound, ClusterSpec.isSharded(cluster) ? zones : pod -> "")),
                dataReplicas,
                refs(ours, Labels.SENTINEL, Set.of(), pod -> ""),
                ours.stream()
                        .filter(Readiness::isPodReady)
                        .map(pod -> pod.getMetadata().getName())
                        .collect(Collectors.toUnmodifiableSet()),
                ours.stream()
                        .filter(Pod::isMarkedForDeletion)
                        .collect(Collectors.toUnmodifiableMap(
                                pod -> pod.getMetadata().getName(),
                                pod -> Instant.parse(pod.getMetadata().getDeletionTimestamp()))));
    }

    /** Returns the names of the terminating pods that the kubelet should have killed by {@code now}. */
    public Set<String> stuck(Instant now) {
        return deletions.keySet().stream()
                .filter(pod -> deletions.get(pod).plus(KILL_TIME).isBefore(now))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the Kubernetes node of each scheduled Redis pod and sentinel pod, by the pod's name. */
    public Map<String, String> machines() {
        return Stream.concat(data.stream(), sentinels.stream())
                .filter(pod -> !pod.machine().isEmpty())
                .collect(Collectors.toMap(PodRef::name, PodRef::machine));
    }

    /** Those of the StatefulSets that belong to this very RedisCluster. */
    public static List<StatefulSet> owned(RedisCluster cluster, Collection<StatefulSet> statefulSets) {
        return PodOwnership.statefulSets(cluster.getMetadata().getUid(), statefulSets);
    }

    /** Returns the StatefulSet of the Redis pods; empty if the RedisCluster has none. */
    public static Optional<StatefulSet> redisSet(RedisCluster cluster, Collection<StatefulSet> statefulSets) {
        return owned(cluster, statefulSets).stream()
                .filter(set -> set.getMetadata().getName().equals(ClusterNames.primary(cluster)))
                .findFirst();
    }

    /** One that is to be filled from a snapshot or another claim when its pod finds a machine is not without data. */
    private static boolean isWithoutVolume(PersistentVolumeClaim claim) {
        return claim.getSpec().getVolumeName() == null
                && claim.getSpec().getDataSource() == null
                && claim.getSpec().getDataSourceRef() == null;
    }

    private static List<PodRef> refs(
            List<Pod> pods, String component, Set<String> unbound, Function<Pod, String> zones) {
        return pods.stream()
                .filter(pod -> component.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .map(pod -> ref(pod, component, unbound, zones.apply(pod)))
                .sorted(Comparator.comparingInt(PodRef::ordinal))
                .toList();
    }

    private static Optional<Integer> dataReplicas(RedisCluster cluster, List<StatefulSet> owned) {
        return owned.stream()
                .filter(set -> set.getMetadata().getName().equals(ClusterNames.primary(cluster)))
                .map(set -> set.getSpec().getReplicas())
                .filter(Objects::nonNull)
                .findFirst();
    }

    private static List<PodRef> withAbsent(
            RedisCluster cluster, int expected, Set<String> unbound, List<PodRef> existing) {
        Map<Integer, PodRef> byOrdinal = new HashMap<>();
        for (int i = 0; i < expected; i++) {
            byOrdinal.put(
                    i,
                    PodRef.absent(
                            ClusterNames.primary(cluster) + "-" + i, unbound.contains(ClusterNames.claim(cluster, i))));
        }
        existing.forEach(pod -> byOrdinal.put(pod.ordinal(), pod));
        List<PodRef> all = new ArrayList<>(byOrdinal.values());
        all.sort(Comparator.comparingInt(PodRef::ordinal));
        return all;
    }

    private static PodRef ref(Pod pod, String container, Set<String> unbound, String zone) {
        return new PodRef(
                pod.getMetadata().getName(),
                pod.getMetadata().getUid(),
                Optional.ofNullable(pod.getStatus().getPodIP()).orElse(""),
                isRunning(pod, container),
                storage(pod, unbound),
                pod.getMetadata().getDeletionTimestamp() != null,
                pod.getMetadata().getLabels().getOrDefault(Labels.ROLE, ""),
                new PodPlacement(
                        Optional.ofNullable(pod.getSpec().getNodeName()).orElse(""),
                        zone,
                        pod.getMetadata().getLabels().getOrDefault(Labels.SHARD, "")));
    }

    private static PodRef.Storage storage(Pod pod, Set<String> unbound) {
        if (DataVolumes.isMissingIn(pod.getSpec())) {
            return PodRef.Storage.EMPTY_DIR;
        }
        boolean waits = pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .anyMatch(claim -> claim != null && unbound.contains(claim.getClaimName()));
        return waits ? PodRef.Storage.UNBOUND_CLAIM : PodRef.Storage.VOLUME;
    }

    private static boolean isRunning(Pod pod, String container) {
        List<ContainerStatus> statuses = pod.getStatus().getContainerStatuses();
        return statuses != null
                && statuses.stream()
                        .filter(status -> container.equals(status.getName()))
                        .anyMatch(status ->
                                status.getState() != null && status.getState().getRunning() != null);
    }

    /** The pod that was the primary last, by what the status says. */
    public static Optional<String> lastPrimary(RedisClusterStatus status) {
        return Optional.ofNullable(status)
                .map(s -> s.getCurrentPrimary() != null ? s.getCurrentPrimary() : s.getLastPrimary());
    }
}
