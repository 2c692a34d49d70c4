package io.redtier.operator.rediscluster.placement;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.Spread;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.placement.NodeSpread.Group;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves copies of the same data, and sentinels, apart that a drain has left on one node or in one zone: Kubernetes moves no pod
 * that runs. One at a time, and never a primary, so that no failover is needed. Thread-safe.
 */
public final class SpreadStep {

    private static final Duration LIST_EVERY = Duration.ofMinutes(1);
    /** For the same pod. */
    private static final Duration AGAIN = Duration.ofDays(1);

    private final Clock clock;
    /** When pods were moved last, by the RedisCluster's UID and their names. */
    private final Slot<Map<String, Instant>> moves;

    private Inventory inventory = new Inventory(Instant.MIN, List.of());

    /**
     * Where pods can go.
     *
     * @param zones of the machines, by their names
     */
    record Machines(Map<String, String> zones) {}

    private record Inventory(Instant at, List<Node> nodes) {}

    public SpreadStep(ClusterMemory memory, Clock clock) {
        this.moves = memory.slot();
        this.clock = clock;
    }

    /** The pod to move now; to be asked only while all is well, and nothing else is to be done. */
    public Optional<Step> next(RedisCluster cluster, ClusterPods pods, RollingUpdate pending, KubernetesClient client) {
        List<Group> groups = cluster.getSpec().getScheduling().getNode().getSpread() == Spread.None
                ? List.of()
                : NodeSpread.groups(cluster, pods).stream()
                        .filter(SpreadStep::isTogether)
                        .toList();
        boolean isMoving = Stream.of(pods.data(), pods.sentinels())
                .flatMap(Collection::stream)
                .anyMatch(PodRef::terminating);
        if (groups.isEmpty() || isMoving) {
            return Optional.empty();
        }
        Machines machines = machines(cluster, nodes(client));
        Map<String, Instant> moved =
                moves.computeIfAbsent(cluster.getMetadata().getUid(), uid -> new ConcurrentHashMap<>());
        return groups.stream()
                .flatMap(group -> tooClose(group, machines).stream())
                .filter(pod -> isWorthIt(moved.get(pod.name())))
                .findFirst()
                .flatMap(pod -> Stream.of(pending.sentinels(), pending.data())
                        .flatMap(set -> set.pods().stream())
                        .filter(one -> one.name().equals(pod.name()))
                        .findFirst())
                .map(pod -> {
                    moved.put(pod.name(), clock.instant());
                    return new Restart(
                            pod, "another Kubernetes node can run the pod, which spreads the copies of the data again");
                });
    }

    /** Only then machines are worth a question. */
    private static boolean isTogether(Group group) {
        return Stream.<Function<PodRef, String>>of(PodRef::machine, PodRef::zone)
                .anyMatch(place -> group.pods().stream().map(place).distinct().count()
                        < group.pods().size());
    }

    /** One list for all RedisClusters: each of them asks at every look while its copies share a node or zone. */
    private synchronized List<Node> nodes(KubernetesClient client) {
        Instant now = clock.instant();
        if (inventory.at().isBefore(now.minus(LIST_EVERY))) {
            inventory = new Inventory(now, list(client));
        }
        return inventory.nodes();
    }

    private static List<Node> list(KubernetesClient client) {
        try {
            return client.nodes().list().getItems();
        } catch (KubernetesClientException e) { // also who may not ask: the condition says what a person can do
            return List.of();
        }
    }

    /** One that can't go elsewhere, for its volume or for want of room, is not restarted again and again. */
    private boolean isWorthIt(Instant last) {
        return last == null || last.plus(AGAIN).isBefore(clock.instant());
    }

    /** Those that take pods of {@code cluster}, as far as that can be told. */
    static Machines machines(RedisCluster cluster, List<Node> nodes) {
        Map<String, String> wanted = Optional.ofNullable(
                        cluster.getSpec().getScheduling().getNodeSelector())
                .orElse(Map.of());
        return new Machines(nodes.stream()
                .filter(node -> !Boolean.TRUE.equals(node.getSpec().getUnschedulable()))
                .filter(node -> node.getSpec().getTaints() == null
                        || node.getSpec().getTaints().stream()
                                .allMatch(taint -> taint.getEffect().equals("PreferNoSchedule")))
                .filter(node -> labels(node).entrySet().containsAll(wanted.entrySet()))
                .collect(Collectors.toMap(node -> node.getMetadata().getName(), node -> labels(node)
                        .getOrDefault(Labels.ZONE, ""))));
    }

    private static Map<String, String> labels(Node node) {
        return Optional.ofNullable(node.getMetadata().getLabels()).orElse(Map.of());
    }

    /** A pod of {@code group} that is with more of the others than it has to be, and is no primary. */
    static Optional<PodRef> tooClose(Group group, Machines machines) {
        return tooClose(group, PodRef::machine, machines.zones().keySet())
                .or(() -> tooClose(
                        group, PodRef::zone, Set.copyOf(machines.zones().values())));
    }

    private static Optional<PodRef> tooClose(Group group, Function<PodRef, String> place, Set<String> places) {
        Map<String, List<PodRef>> byPlace = group.pods().stream().collect(Collectors.groupingBy(place));
        if (byPlace.containsKey("")) {
            return Optional.empty(); // nobody knows yet
        }
        List<PodRef> most = byPlace.values().stream()
                .max(Comparator.comparingInt(List::size))
                .orElseThrow();
        boolean isBetterElsewhere = places.stream()
                .filter(name -> !name.isEmpty())
                .anyMatch(name -> byPlace.getOrDefault(name, List.of()).size() + 1 < most.size());
        return isBetterElsewhere
                ? most.stream()
                        .filter(pod -> !pod.roleLabel().equals(Labels.PRIMARY))
                        .max(Comparator.comparingInt(PodRef::ordinal))
                : Optional.empty();
    }
}
