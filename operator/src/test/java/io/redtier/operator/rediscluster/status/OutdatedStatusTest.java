package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutdatedStatusTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void aStatusThatIsOldSaysSoOnceAndKeepsTheRest() {
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setPhase(Phase.Ready);
        cluster.getStatus().setCurrentPrimary("shop-1");
        cluster.getStatus()
                .setConditions(Conditions.merge(
                        List.of(),
                        List.of(
                                TestConditions.isTrue("Ready", "Serving", "shop-1 takes writes"),
                                TestConditions.isFalse("Progressing", "Settled", "nothing is being changed")),
                        1L,
                        NOW.minusSeconds(60)));

        RedisClusterStatus old =
                StatusBuilder.outdated(cluster, "it fails", NOW).orElseThrow();

        assertThat(old.getPhase()).isEqualTo(Phase.Unknown);
        assertThat(old.getCurrentPrimary()).isEqualTo("shop-1");
        assertThat(old.getConditions())
                .extracting(Condition::getType, Condition::getStatus, Condition::getReason)
                .containsExactly(tuple("Ready", "Unknown", "NotObserved"), tuple("Progressing", "False", "Settled"));
        cluster.setStatus(old);
        assertThat(StatusBuilder.outdated(cluster, "it fails again", NOW)).isEmpty();
    }
}
