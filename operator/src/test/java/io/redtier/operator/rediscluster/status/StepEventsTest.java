package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.sentinel.Views;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepEventsTest {

    @Test
    void stepsWithTheSameCauseShareAnEvent() {
        assertThat(messages("Serving", monitor(0, "restarted"), monitor(1, "outdated"), monitor(2, "restarted")))
                .containsExactly(
                        "configured shop-sentinel-0, shop-sentinel-2 to monitor shop-0: restarted",
                        "configured shop-sentinel-1 to monitor shop-0: outdated");
    }

    @Test
    void theFirstSentinelsShareAnEventWheneverTheyStart() {
        assertThat(messages("Forming", monitor(0, "new"), monitor(1, "new")))
                .containsExactly("configured the sentinels to monitor shop-0")
                .isEqualTo(messages("Forming", monitor(2, "new")));
    }

    @Test
    void aPromotionIsReportedUnlessTheClusterIsNewAndEmpty() {
        Step empty = new Promote(Views.parked(0, Views.HISTORY, 0, 0), "no data");
        Step restored = new Promote(Views.parked(1, Views.HISTORY, 100, 5), "newest data");

        assertThat(messages("Forming", empty)).isEmpty();
        assertThat(messages("Forming", restored)).containsExactly("promoted shop-1 to primary: newest data");
        assertThat(messages("NoPrimary", empty)).containsExactly("promoted shop-0 to primary: no data");
    }

    private static Step monitor(int sentinel, String cause) {
        return new Monitor(
                Views.sentinel(sentinel, Views.watch(sentinel, Views.ip(1), 0)),
                Views.primary(0, 0),
                Views.SETTINGS,
                cause);
    }

    private static List<String> messages(String readyReason, Step... done) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setNodes(List.of());
        status.setConditions(List.of(new ConditionBuilder()
                .withType("Ready")
                .withStatus(readyReason.equals("Serving") ? "True" : "False")
                .withReason(readyReason)
                .build()));
        return ClusterEvents.between(status, status, List.of(done)).stream()
                .map(ClusterEvents.NewEvent::message)
                .toList();
    }
}
