package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.MIB;
import static io.redtier.operator.usage.Usages.START;
import static io.redtier.operator.usage.Usages.amount;
import static io.redtier.operator.usage.Usages.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.usage.ClusterUsageStatus;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OldSamplesTest {

    private static final Map<Owner, Amount> TOO_MUCH = Map.of(BANNERS, amount(20 * MIB));

    private final RedisCluster cluster = new RedisCluster();
    private final LatestUsage latest = new LatestUsage();
    private ClusterUsageStatus status;

    @BeforeEach
    void exceedTheBudget() {
        cluster.setMetadata(new ObjectMetaBuilder().withUid("one").build());
        latest.put(cluster, usage(0, TOO_MUCH));
        assertThat(exceeded(0)).isPresent();
    }

    @Test
    void aDecisionOnAnOldSampleSaysSoAndExpires() {
        latest.failed(cluster, "Read timed out", START.plusSeconds(10));
        assertThat(exceeded(170).orElseThrow()).doesNotContain("old sample");
        assertThat(status.getProblem()).isNull();

        assertThat(exceeded(190).orElseThrow()).contains("old sample; expires at " + START.plusSeconds(610));
        assertThat(status.getProblem()).contains("outdated", "Read timed out");
        ClusterUsageStatus marked = status;
        assertThat(exceeded(600)).isPresent();
        assertThat(status).isEqualTo(marked);

        assertThat(exceeded(610)).isEmpty();
        assertThat(exceeded(620)).as("the old sample does not decide again").isEmpty();
    }

    @Test
    void aNewSampleConfirmsTheDecision() {
        exceeded(190);
        latest.put(cluster, usage(200, TOO_MUCH));

        assertThat(exceeded(200).orElseThrow()).doesNotContain("old sample");
        assertThat(status.getProblem()).isNull();
    }

    @Test
    void theExpiryOutlastsAnOperatorRestart() {
        exceeded(190);
        latest.clear();

        assertThat(exceeded(500).orElseThrow()).contains("old sample");
        assertThat(exceeded(610)).isEmpty();
    }

    @Test
    void incompleteSamplesSupportADecisionOnlyIfTheyShowTheExcess() {
        latest.put(cluster, usage(1000, TOO_MUCH, 0.5, false));
        assertThat(exceeded(1000).orElseThrow()).doesNotContain("old sample");

        latest.put(cluster, usage(1010, Map.of(), 0.5, false));
        assertThat(exceeded(1010).orElseThrow()).contains("old sample");
        latest.put(cluster, usage(1430, Map.of(), 0.5, false));
        assertThat(exceeded(1430)).isEmpty();
    }

    /** Reconciles at this second, and returns the message of the condition. */
    private Optional<String> exceeded(int second) {
        LatestUsage.Report report = latest.report(cluster, Map.of("ads", 10 * MIB), status, START.plusSeconds(second));
        status = report.status();
        return report.condition().map(StatusCondition::message);
    }
}
