package io.redtier.operator.rediscluster.upgrade;

import static io.redtier.operator.rediscluster.ObservedNodes.node;
import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.silent;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunningServerTest {

    @Test
    void theShardThatCannotGoBackCounts() {
        NodeView upgraded = node(
                2,
                NodeView.State.UP,
                "primary",
                new NodeView.Data(
                        NodeView.Role.PRIMARY,
                        new Position("a", "", 1),
                        1,
                        new Link("", false, false, 0),
                        "9.1.2",
                        false,
                        true,
                        WriteProgress.UNKNOWN));
        RedisClusterStatus status = new RedisClusterStatus();

        RunningServer.report(Stream.of(silent(0), primary(1), upgraded), new RedisClusterStatus(), status);

        assertThat(status.getServer() + " " + status.getVersion()).isEqualTo("Valkey 9.1.2");
    }

    @Test
    void warnsIfTheRepositoryOfRedisHasValkey() {
        RedisCluster cluster = Specs.standalone();
        assertThat(RunningServer.warnings(cluster, "docker.io/valkey/valkey")).isEmpty();

        cluster.getSpec().setServer(Server.Redis);
        assertThat(RunningServer.warnings(cluster, "valkey.example.com/redis")).isEmpty();
        assertThat(RunningServer.warnings(cluster, "docker.io/valkey/valkey"))
                .singleElement()
                .asString()
                .contains("redisImageRepository");
    }
}
