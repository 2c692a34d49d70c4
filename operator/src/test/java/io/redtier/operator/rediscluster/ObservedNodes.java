package io.redtier.operator.rediscluster;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Suspicion;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the nodes and three sentinels of a RedisCluster say, for tests. */
public final class ObservedNodes {

    private ObservedNodes() {}

    public static ClusterView view(RedisCluster cluster, List<NodeView> nodes, String watched) {
        List<SentinelView> sentinels = IntStream.range(0, 3)
                .mapToObj(i -> {
                    Set<String> others = new HashSet<>(Set.of("10.0.1.0", "10.0.1.1", "10.0.1.2"));
                    others.remove("10.0.1." + i);
                    Set<String> replicas = new HashSet<>(Set.of("10.0.0.0", "10.0.0.1", "10.0.0.2"));
                    replicas.remove(watched);
                    return new SentinelView(
                            "shop-sentinel-" + i,
                            "s" + i,
                            "10.0.1." + i,
                            true,
                            Stream.of(watched)
                                    .filter(ip -> !ip.isEmpty())
                                    .map(ip -> new SentinelView.Watch(
                                            ip,
                                            1,
                                            ClusterSpec.topology(cluster).settings(),
                                            Suspicion.NONE,
                                            false,
                                            others,
                                            replicas,
                                            replicas))
                                    .findFirst());
                })
                .toList();
        return new ClusterView(
                nodes, sentinels, ClusterPods.lastPrimary(cluster.getStatus()).orElse(""), "");
    }

    public static NodeView primary(int i) {
        return node(i, State.UP, "primary", new Data(Role.PRIMARY, "h", "", 100, 1, "", false, "7.0.15"));
    }

    public static NodeView replica(int i, int of, long offset) {
        return node(i, State.UP, "replica", new Data(Role.REPLICA, "h", "", offset, 1, "10.0.0." + of, true, "7.0.15"));
    }

    public static NodeView silent(int i) {
        return node(i, State.UNREACHABLE, "primary", Data.NONE);
    }

    public static NodeView stopped(int i) {
        return node(i, State.STOPPED, "replica", Data.NONE);
    }

    public static NodeView node(int i, State state, String label, Data data) {
        return new NodeView("shop-" + i, "u" + i, "10.0.0." + i, state, false, label, data);
    }

    public static NodeView with(NodeIssue issue, NodeView node) {
        return new NodeView(
                node.pod(),
                node.uid(),
                node.ip(),
                node.state(),
                node.terminating(),
                node.roleLabel(),
                node.data(),
                Optional.of(issue));
    }
}
