package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A paused primary keeps sending PING to its replicas, which can put its offset ahead of its successor's. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class SwitchoverEventsIT {

    private static final int SWITCHOVERS = 4;

    /** The default period of 10 s would hit only about one switchover in ten. */
    private static final String SPEC = SentinelFailoverIT.SPEC + "config: {repl-ping-replica-period: \"1\"}\n";

    EmbeddedCluster kubernetes;

    @Test
    void switchoversUnderWritesReportNoDiscardedWrites() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "switchover-events", SPEC)) {
            shop.awaitHealthy();
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, false)) {
                for (int i = 0; i < SWITCHOVERS; i++) {
                    writer.awaitProgress();
                    switchOver(shop);
                }
                writer.assertNothingLost();
            }
            assertThat(shop.events()).contains("PlannedFailover").doesNotContain("WritesDiscarded");
        }
    }

    private static void switchOver(ClusterUnderTest shop) {
        String former = shop.status().getCurrentPrimary();
        shop.annotate("redtier.io/failover", former + "/" + Instant.now().getEpochSecond());
        eventually("a replica replaces " + former)
                .until(() -> shop.status().getLastPrimary(), now -> !former.equals(now));
        shop.awaitHealthy();
    }
}
