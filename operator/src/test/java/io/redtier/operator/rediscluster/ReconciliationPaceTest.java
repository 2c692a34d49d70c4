package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a healthy RedisCluster is reconciled again. */
class ReconciliationPaceTest {

    @Test
    void periodicReconciliationsStartInBatchesAndNeverLate() {
        ReconciliationPace pace = new ReconciliationPace(Duration.ofSeconds(3), Duration.ofSeconds(1));

        for (long now = 1000; now < 1300; now++) {
            long wait = pace.untilBatch(now).toMillis();
            assertThat(wait).isBetween(2851L, 3000L);
            assertThat((now + wait) % 150).isZero();
        }
    }

    @Test
    void podsThatDoNotRunYetAreNotPolledAtTheRateOfRetries() {
        ReconciliationPace pace = new ReconciliationPace(Duration.ofSeconds(3), Duration.ofSeconds(1));

        assertThat(pace.next(starting(State.STOPPED), 0)).hasSeconds(3);
        assertThat(pace.next(starting(State.DOWN), 0)).hasSeconds(1);
        assertThat(pace.next(starting(State.LOADING), 0)).hasSeconds(1);
    }

    private static ClusterState starting(State state) {
        List<NodeView> nodes = List.of(ObservedNodes.node(0, state, "", NodeView.Data.NONE));
        return new ClusterState(
                Optional.empty(),
                new Rollout(null, false, Optional.empty(), false),
                ClusterObservation.of(Specs.standalone(), new ClusterView(nodes, List.of(), "", ""), 1),
                Set.of(),
                Optional.empty(),
                Optional.empty(),
                KubernetesFaults.NONE);
    }
}
