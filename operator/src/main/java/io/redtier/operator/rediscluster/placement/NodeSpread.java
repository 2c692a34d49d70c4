package io.redtier.operator.rediscluster.placement;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.Spread;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.status.StatusCondition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Condition PodsSpread: whether copies of the same data, and sentinels, are on more than one Kubernetes node. After a
 * drain they may all be on one, where they stay: Kubernetes moves no pod that runs. Pure.
 */
public final class NodeSpread {

    public static final String TYPE = "PodsSpread";
    public static final String ONE_NODE = "OneNode";

    /** Pods that stand in for each other. */
    record Group(String name, List<PodRef> pods) {

        boolean isOnOneNode() {
            return pods.stream().map(PodRef::machine).distinct().count() == 1;
        }

        /** Those that have to move: one copy is enough, and sentinels need a majority elsewhere. */
        List<String> movable() {
            return name.equals(SENTINELS)
                    ? pods.stream().skip(1).map(PodRef::name).toList()
                    : pods.stream()
                            .filter(pod -> !pod.roleLabel().equals(Labels.PRIMARY))
                            .map(PodRef::name)
                            .limit(1)
                            .toList();
        }
    }

    private static final String SENTINELS = "all sentinels";

    private NodeSpread() {}

    /**
     * {@return empty where nothing has a second pod, and as long as there is no primary, which is not the one to move}
     */
    public static Optional<StatusCondition> condition(RedisCluster cluster, ClusterPods pods) {
        List<Group> groups = groups(cluster, pods);
        if (groups.isEmpty()
                || pods.data().stream().noneMatch(pod -> pod.roleLabel().equals(Labels.PRIMARY))) {
            return Optional.empty();
        }
        List<Group> together = groups.stream().filter(Group::isOnOneNode).toList();
        if (together.isEmpty()) {
            return Optional.of(isTrue(
                    TYPE, "SeveralNodes", "no single Kubernetes node runs all copies of the data or all sentinels"));
        }
        Map<String, List<Group>> byNode = together.stream()
                .collect(Collectors.groupingBy(
                        group -> group.pods().get(0).machine(), TreeMap::new, Collectors.toList()));
        String where = byNode.entrySet().stream()
                .map(entry -> entry.getValue().stream().map(Group::name).collect(Collectors.joining(" and "))
                        + " on node " + entry.getKey())
                .collect(Collectors.joining("; "));
        return Optional.of(isFalse(
                TYPE,
                ONE_NODE,
                where + ": if that Kubernetes node fails, all of them are lost. " + advice(cluster, together)));
    }

    private static String advice(RedisCluster cluster, List<Group> together) {
        return cluster.getSpec().getScheduling().getNode().getSpread() == Spread.None
                ? "Set spec.scheduling.node.spread: Preferred"
                : "The pods are moved when another Kubernetes node is available; to move them"
                        + " manually: kubectl delete pod -n "
                        + cluster.getMetadata().getNamespace() + " "
                        + together.stream()
                                .flatMap(group -> group.movable().stream())
                                .collect(Collectors.joining(" "));
    }

    /** Pods that are to be apart; only where there are several. */
    static List<Group> groups(RedisCluster cluster, ClusterPods pods) {
        List<Group> all = new ArrayList<>();
        if (ClusterSpec.isSharded(cluster)) {
            placed(pods.data()).stream()
                    .filter(pod -> !pod.shardLabel().isEmpty())
                    .collect(Collectors.groupingBy(PodRef::shardLabel, TreeMap::new, Collectors.toList()))
                    .forEach((shard, copies) -> all.add(new Group("all copies of shard " + shard, copies)));
        } else {
            all.add(new Group("all copies", placed(pods.data())));
        }
        all.add(new Group(SENTINELS, placed(pods.sentinels())));
        return all.stream().filter(group -> group.pods().size() > 1).toList();
    }

    private static List<PodRef> placed(Collection<PodRef> pods) {
        return pods.stream()
                .filter(pod -> !pod.machine().isEmpty() && !pod.terminating())
                .toList();
    }
}
