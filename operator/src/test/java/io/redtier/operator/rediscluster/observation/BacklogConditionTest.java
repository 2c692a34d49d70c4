package io.redtier.operator.rediscluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogConditionTest {

    @Test
    void advisesOnlyWhileAServerDefaultIsFarTooLow() {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("1Gi"));
        Map<String, String> redis = Map.of("repl-backlog-size", "1048576");
        Map<String, String> valkey = Map.of("repl-backlog-size", "10485760");

        assertThat(BacklogCondition.of(cluster, Map.of(), List.of(redis))
                        .orElseThrow()
                        .message())
                .contains("to 10mb");
        assertThat(BacklogCondition.of(cluster, redis, List.of(redis))).isEmpty();
        assertThat(BacklogCondition.of(cluster, Map.of(), List.of(valkey))).isEmpty();
    }
}
