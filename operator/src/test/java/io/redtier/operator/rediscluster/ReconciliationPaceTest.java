package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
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
}
