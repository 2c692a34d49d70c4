package io.redtier.operator.rediscluster.observation;

import static io.redtier.operator.rediscluster.ObservedNodes.node;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeAnswersTest {

    private final RedisCluster cluster = Specs.sentinel();
    private final NodeView primary = primary(100, 7, "run", false);
    private final List<Object> healthy = summary(primary, replica(1, 0, 100), "10.0.0.0");

    private static NodeView primary(long offset, long changes, String runId, boolean unsaved) {
        Link link = new Link("", false, false, 0);
        WriteProgress progress = new WriteProgress(-1, changes, runId, 0, 0);
        return node(
                0,
                State.UP,
                "primary",
                new Data(Role.PRIMARY, new Position("h", "", offset), 1, link, "7.0.15", unsaved, false, progress));
    }

    private List<Object> summary(NodeView first, NodeView second, String watched) {
        List<NodeView> nodes = List.of(first, second, replica(2, 0, 100));
        ClusterObservation observation = ClusterObservation.of(cluster, ObservedNodes.view(cluster, nodes, watched), 3);
        return new NodeAnswers(null, null, false, new ObservedNodeConfig(List.of(), false, false), observation)
                .summary();
    }

    @Test
    void heartbeatsAreNoChange() {
        assertThat(summary(primary(900, 7, "run", false), replica(1, 0, 760), "10.0.0.0"))
                .isEqualTo(healthy);
    }

    @Test
    void aWriteARestartOrAFailedSaveIsAChange() {
        assertThat(List.of(
                        primary(100, 8, "run", false), primary(100, 7, "other", false), primary(100, 7, "run", true)))
                .map(changed -> summary(changed, replica(1, 0, 100), "10.0.0.0"))
                .doesNotContain(healthy);
    }

    @Test
    void aReplicaThatIsSilentOrFollowsAnotherNodeIsAChange() {
        assertThat(List.of(silent(1), replica(1, 2, 100), ObservedNodes.primary(1)))
                .map(changed -> summary(primary, changed, "10.0.0.0"))
                .doesNotContain(healthy);
    }

    @Test
    void sentinelsThatWatchAnotherNodeOrNoneAreAChange() {
        assertThat(List.of("10.0.0.1", ""))
                .map(watched -> summary(primary, replica(1, 0, 100), watched))
                .doesNotContain(healthy);
    }
}
