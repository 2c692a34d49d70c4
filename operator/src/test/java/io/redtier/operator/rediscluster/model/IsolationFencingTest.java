package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resources.NodeConfig;
import io.redtier.operator.rediscluster.resources.RedisStatefulSet;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IsolationFencingTest {

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void staysOnForANewRedisClusterUntilTheSpecTurnsItOff() {
        assertThat(IsolationFencing.isOn(cluster)).isTrue();
        writeStatus(IsolationFencing.condition(cluster));
        assertThat(IsolationFencing.isOn(cluster)).isTrue();

        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(false);
        assertThat(IsolationFencing.isOn(cluster)).isFalse();
    }

    @Test
    void staysOffForAnEarlierRedisClusterUntilTheSpecTurnsItOnWithoutARestart() {
        writeStatus(Optional.empty());
        assertThat(IsolationFencing.isOn(cluster)).isFalse();
        writeStatus(IsolationFencing.condition(cluster));
        assertThat(IsolationFencing.isOn(cluster)).isFalse();
        Object pods = RedisStatefulSet.desired(cluster, "redis", 3, NodeConfig.initial(cluster));

        cluster.getSpec().getSentinel().setFenceIsolatedPrimary(true);
        assertThat(IsolationFencing.isOn(cluster)).isTrue();
        assertThat(RedisStatefulSet.desired(cluster, "redis", 3, NodeConfig.initial(cluster)))
                .isEqualTo(pods);
    }

    @Test
    void appliesOnlyToSentinelMode() {
        assertThat(IsolationFencing.condition(Specs.standalone())).isEmpty();
        assertThat(IsolationFencing.condition(Specs.sharded())).isEmpty();
    }

    private void writeStatus(Optional<StatusCondition> fencing) {
        List<StatusCondition> conditions = new ArrayList<>(List.of(TestConditions.isTrue("Ready", "Serving", "")));
        fencing.ifPresent(conditions::add);
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setConditions(Conditions.merge(null, conditions, 1L, Instant.EPOCH));
    }
}
