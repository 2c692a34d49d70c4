package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.crds.rediscluster.Spread;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSpreadTest {

    private static final String OF_DATA = "shop";
    private static final String OF_SENTINELS = "shop-sentinel";

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void namesTheNodeThatHasAllAndWhatToDo() {
        assertThat(look(List.of("a", "a", "a"), List.of("a", "a", "a")))
                .isEqualTo("False OneNode all copies and all sentinels on node a: if that Kubernetes node"
                        + " fails, all of them are lost. Provide at least 3 Kubernetes nodes that can run the pods."
                        + " The operator then spreads the pods");
        assertThat(look(List.of("a", "b", "a"), List.of("c", "c", "c")))
                .startsWith("False OneNode all sentinels on node c:");
        assertThat(look(List.of("a", "b", "a"), List.of("a", "b", "c"))).startsWith("True SeveralNodes");
        assertThat(look(List.of("a", "", ""), List.of("a")))
                .as("what is missing is told elsewhere")
                .isEmpty();
    }

    @Test
    void reportsTheMajorityOfTheSentinelsOnOneNode() {
        assertThat(look(List.of("a", "b", "a"), List.of("c", "c", "a")))
                .startsWith("False MajorityOnOneNode 2 of 3 sentinels on node c: if that Kubernetes node fails,"
                        + " automatic failover does not work, because it needs a quorum of 2 sentinels.")
                .contains("Provide at least 3 Kubernetes nodes")
                .contains("clients on that node can be lost");
    }

    @Test
    void aQuorumAboveTheMajorityNeedsMoreNodes() {
        List<String> sentinels = List.of("a", "a", "b", "b", "c");
        SentinelSpec spec = new SentinelSpec();
        spec.setReplicas(5);
        cluster.getSpec().setSentinel(spec);
        assertThat(look(List.of("a", "b", "c"), sentinels)).startsWith("True");

        spec.setQuorum(4);
        assertThat(look(List.of("a", "b", "c"), sentinels))
                .startsWith("False MajorityOnOneNode 2 of 5 sentinels on node a; 2 of 5 sentinels on node b:")
                .contains("at least 5 Kubernetes nodes");

        spec.setQuorum(5);
        assertThat(look(List.of("a", "b", "c"), sentinels)).contains("Set spec.sentinel.quorum below");
    }

    @Test
    void aMissingSentinelNeitherWarnsNorPromisesAnything() {
        assertThat(look(List.of("a", "b", "c"), List.of("a", "b"))).isEmpty();
    }

    @Test
    void neverAdvisesDeletingThePodsThatRemainAfterANodeLoss() {
        assertThat(look(List.of("a", "a", ""), List.of("a", "a", "")))
                .startsWith("False OneNode")
                .doesNotContain("delete");
    }

    @ParameterizedTest
    @CsvSource({
        "aaa, bbb, False MajorityOnOneNode 3 of 3 primaries on node a:, at least 3 Kubernetes nodes",
        "aab, bca, False MajorityOnOneNode 2 of 3 primaries on node a:, a majority of 2 primaries",
        "abc, bca, True SeveralNodes, any one Kubernetes node can fail",
        "aabc, bcab, False MajorityOnOneNode 2 of 4 primaries on node a:, at least 4 Kubernetes nodes",
        "aabbc, bccaa, True SeveralNodes, any one Kubernetes node can fail"
    })
    void reportsHalfOfThePrimariesOnOneNode(String primaries, String replicas, String start, String part) {
        List<PodRef> data = new ArrayList<>();
        for (int i = 0; i < primaries.length(); i++) {
            data.add(pod(OF_DATA, 2 * i, primaries.substring(i, i + 1), "primary", String.valueOf(i)));
            data.add(pod(OF_DATA, 2 * i + 1, replicas.substring(i, i + 1), "replica", String.valueOf(i)));
        }

        assertThat(text(Specs.sharded(), data, List.of())).startsWith(start).contains(part);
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
                .startsWith("all copies of shard 1 on node b:");
    }

    /** @param data the node of each data pod, of which the first is the primary */
    private String look(List<String> data, List<String> sentinels) {
        return text(cluster, pods(OF_DATA, data), pods(OF_SENTINELS, sentinels));
    }

    private static String text(RedisCluster cluster, List<PodRef> data, List<PodRef> sentinels) {
        Set<String> ready = Stream.concat(data.stream(), sentinels.stream())
                .map(PodRef::name)
                .collect(Collectors.toSet());
        ClusterPods pods = new ClusterPods(data, data.size(), sentinels, ready);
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
        return new PodRef(
                name + "-" + ordinal,
                "u" + ordinal,
                "",
                true,
                PodRef.Storage.VOLUME,
                false,
                role,
                new PodPlacement(node, "", shard));
    }
}
