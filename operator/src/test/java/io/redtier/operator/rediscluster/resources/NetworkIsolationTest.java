package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.NetworkPolicySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkIsolationTest {

    private static final StatusCondition READY = TestConditions.isTrue("Ready", "Serving", "shop-0 takes writes");

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void aNewRedisClusterIsClosedAndStaysSoWhateverIsMissingMeanwhile() {
        assertThat(NetworkIsolation.isWanted(cluster, false)).isTrue();
        cluster.setStatus(new RedisClusterStatus());
        assertThat(NetworkIsolation.isWanted(cluster, false)).isTrue();

        assertThat(look(false)).isEqualTo("False NotApplied");
        assertThat(NetworkIsolation.isWanted(cluster, false))
                .as("the spec could not be applied yet")
                .isTrue();
        assertThat(look(true)).isEqualTo("True Applied");
        assertThat(NetworkIsolation.isWanted(cluster, false))
                .as("somebody has deleted it")
                .isTrue();
    }

    @Test
    void oneOfAnEarlierOperatorStaysOpenUntilTheSpecSaysOtherwise() {
        status(READY);
        assertThat(NetworkIsolation.isWanted(cluster, false)).isFalse();

        assertThat(look(false)).isEqualTo("False NetworkOpen");
        assertThat(NetworkIsolation.condition(cluster, false).message())
                .contains("spec.networkPolicy: {enabled: true}")
                .hasSizeLessThanOrEqualTo(200);
        assertThat(NetworkIsolation.isWanted(cluster, false)).isFalse();

        enabled(true);
        assertThat(NetworkIsolation.isWanted(cluster, false)).isTrue();
    }

    @Test
    void anEarlierOperatorThatWasThereForAWhileOpensNothing() {
        status(READY);

        assertThat(NetworkIsolation.isWanted(cluster, true)).isTrue();
    }

    @Test
    void theSpecDecidesAndWithoutItsLineAllStaysAsItIs() {
        enabled(false);
        assertThat(NetworkIsolation.isWanted(cluster, true)).isFalse();
        assertThat(look(false)).isEqualTo("False Disabled");

        enabled(null);
        assertThat(look(false)).isEqualTo("False NetworkOpen");
    }

    private void enabled(Boolean enabled) {
        NetworkPolicySpec given = new NetworkPolicySpec();
        given.setEnabled(enabled);
        cluster.getSpec().setNetworkPolicy(given);
    }

    private void status(StatusCondition... conditions) {
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setConditions(Conditions.merge(List.of(), List.of(conditions), 1L, Instant.EPOCH));
    }

    /** Looks, and keeps the condition for the next look. */
    private String look(boolean there) {
        StatusCondition condition = NetworkIsolation.condition(cluster, there);
        status(READY, condition);
        return condition.truth().text() + " " + condition.reason();
    }
}
