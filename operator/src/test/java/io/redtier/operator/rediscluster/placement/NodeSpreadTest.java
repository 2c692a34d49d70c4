package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.Spread;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.status.StatusCondition;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeSpreadTest {

    private static final String OF_DATA = "shop";
    private static final String OF_SENTINELS = "shop-sentinel";

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void namesTheNodeThatHasAllAndWhatToDo() {
        assertThat(look(List.of("a", "a", "a"), List.of("a", "a", "a")))
                .isEqualTo("False OneNode all copies and all sentinels on node a: if that Kubernetes node"
                        + " fails, all of them are lost. The pods are moved when another Kubernetes node is"
                        + " available; to move them manually: kubectl delete pod -n shop shop-1"
                        + " shop-sentinel-1 shop-sentinel-2");
        assertThat(look(List.of("a", "b", "a"), List.of("c", "c", "c")))
                .startsWith("False OneNode all sentinels on node c:")
                .endsWith("kubectl delete pod -n shop shop-sentinel-1 shop-sentinel-2");
        assertThat(look(List.of("a", "b", "a"), List.of("c", "c", "a"))).startsWith("True SeveralNodes");
        assertThat(look(List.of("a", "", ""), List.of("a")))
                .as("what is missing is told elsewhere")
                .isEmpty();
    }

    @Test
    void waitsForAPrimary() {
        List<PodRef> forming = List.of(pod(OF_DATA, 0, "a", "", ""), pod(OF_DATA, 1, "a", "", ""));

        assertThat(NodeSpread.condition(cluster, new ClusterPods(forming, 2, List.of(), Set.of())))
                .isEmpty();
    }

    @Test
    void whoWantsNoSpreadIsToldTheField() {
        cluster.getSpec().getScheduling().getNode().setSpread(Spread.None);

        assertThat(look(List.of("a", "a", "a"), List.of("a", "b", "a")))
                .endsWith("Set spec.scheduling.node.spread: Preferred");
    }

    @Test
    void eachShardHasCopiesOfItsOwn() {
        RedisCluster sharded = Specs.sharded();
        List<PodRef> data = List.of(
                pod(OF_DATA, 0, "a", "primary", "0"),
                pod(OF_DATA, 1, "b", "primary", "1"),
                pod(OF_DATA, 2, "b", "replica", "0"),
                pod(OF_DATA, 3, "b", "replica", "1"));

        assertThat(NodeSpread.condition(sharded, new ClusterPods(data, 4, List.of(), Set.of())))
                .get()
                .extracting(StatusCondition::message)
                .asString()
                .startsWith("all copies of shard 1 on node b:")
                .endsWith("kubectl delete pod -n shop shop-3");
    }

    /** @param data the node of each data pod, of which the first is the primary */
    private String look(List<String> data, List<String> sentinels) {
        ClusterPods pods = new ClusterPods(pods(OF_DATA, data), data.size(), pods(OF_SENTINELS, sentinels), Set.of());
        return NodeSpread.condition(cluster, pods)
                .map(condition -> condition.truth().text() + " " + condition.reason() + " " + condition.message())
                .orElse("");
    }

    private static List<PodRef> pods(String name, List<String> nodes) {
        return IntStream.range(0, nodes.size())
                .mapToObj(i -> pod(name, i, nodes.get(i), i == 0 && name.equals(OF_DATA) ? "primary" : "replica", ""))
                .toList();
    }

    private static PodRef pod(String name, int ordinal, String node, String role, String shard) {
        return new PodRef(name + "-" + ordinal, ordinal, "u" + ordinal, "", true, false, false, role, shard, node, "");
    }
}
