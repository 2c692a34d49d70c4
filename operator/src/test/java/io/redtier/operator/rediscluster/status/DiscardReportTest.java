package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscardReportTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, UP, false, 1",
        "10.0.0.1, UNREACHABLE, true, 1",
        "10.0.0.1, UP, true, 0",
        "10.0.0.1, STOPPED, true, 1",
        "10.0.0.1, DOWN, true, 1",
        "'', STOPPED, false, 1",
        "10.0.0.9, UP, true, 1",
        "10.0.0.9, UP, false, 1"
    })
    void aNewLeaderSuspectsAPrimaryUnlessItAnswersDuringItsDeletion(
            String ip, NodeView.State state, boolean terminating, int suspects) {
        NodeStatus primary = new NodeStatus();
        primary.setPod("shop-0");
        primary.setIp("10.0.0.1");
        primary.setRole(NodeRole.Primary);
        RedisCluster cluster = new RedisCluster();
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setNodes(List.of(primary));
        NodeView now = new NodeView("shop-0", "uid", ip, state, terminating, "", NodeView.Data.NONE);

        assertThat(DiscardReport.reportedPrimaries(cluster, List.of(now))).hasSize(suspects);
    }
}
