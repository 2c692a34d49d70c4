package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DataAtRiskTest {

    @Test
    void whatIsInMemoryAloneEndsWithItsProcess() {
        assertThat(of(Specs.standalone(), node(State.UP, Role.PRIMARY, 3, false)))
                .containsEntry("shop-0", "3 keys");
        assertThat(of(Specs.standalone(), node(State.UP, Role.PRIMARY, 0, false)))
                .isEmpty();
        assertThat(of(Specs.standalone(), node(State.UNREACHABLE, Role.PARKED, 0, false)))
                .containsKey("shop-0");
        assertThat(of(Specs.standalone(), node(State.DOWN, Role.PARKED, 0, false)))
                .as("its process has ended")
                .isEmpty();
        assertThat(of(Specs.sentinel(), node(State.UP, Role.REPLICA, 3, false)))
                .as("its primary has it, too")
                .isEmpty();
    }

    @Test
    void whatIsToldOfItDoesNotChangeWithEveryWrite() {
        assertThat(of(Specs.standalone(), node(State.UP, Role.PRIMARY, 1234, false)))
                .containsEntry("shop-0", "at least 1000 keys")
                .isEqualTo(of(Specs.standalone(), node(State.UP, Role.PRIMARY, 1235, false)));
    }

    @Test
    void whoLetsRedisDropAnyKeyReliesOnNone() {
        RedisCluster cache = Specs.standalone();
        cache.getSpec().getMemory().setPolicy(EvictionPolicy.ALLKEYS_LFU);
        assertThat(of(cache, node(State.UP, Role.PRIMARY, 3, false))).isEmpty();

        cache.getSpec().getMemory().setPolicy(EvictionPolicy.VOLATILE_LRU);
        assertThat(of(cache, node(State.UP, Role.PRIMARY, 3, false))).hasSize(1);
    }

    @Test
    void aVolumeThatTakesNothingKeepsNothing() {
        assertThat(of(Specs.persistent(), node(State.UP, Role.PRIMARY, 3, false)))
                .isEmpty();
        assertThat(of(Specs.persistent(), node(State.UP, Role.PRIMARY, 3, true)))
                .hasSize(1);
    }

    private static Map<String, String> of(RedisCluster cluster, NodeView node) {
        return DataAtRisk.of(cluster, List.of(node)).byPod();
    }

    private static NodeView node(State state, Role role, long keys, boolean unsaved) {
        Data data = new Data(
                role,
                new Position("h", "", 100),
                keys,
                new Link("", false, false, 0),
                "7.0.15",
                unsaved,
                false,
                WriteProgress.UNKNOWN);
        return new NodeView("shop-0", "u0", "10.0.0.0", state, false, "", data);
    }
}
