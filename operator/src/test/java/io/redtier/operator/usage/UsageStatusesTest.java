package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.ADS;
import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.JOBS;
import static io.redtier.operator.usage.Usages.MIB;
import static io.redtier.operator.usage.Usages.PRODUCTS;
import static io.redtier.operator.usage.Usages.SHOP;
import static io.redtier.operator.usage.Usages.START;
import static io.redtier.operator.usage.Usages.amount;
import static io.redtier.operator.usage.Usages.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.crds.usage.PartUsage;
import io.redtier.crds.usage.PolicyUsageStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UsageStatusesTest {

    private Map<String, Long> budgets = Map.of("ads", 100 * MIB);
    private ClusterUsageStatus status;

    @Test
    void aBudgetCoversAllKeysOfItsNamespaceAndNoOthers() {
        assertThat(overBudget(usage(0, Map.of(BANNERS, amount(90 * MIB), PRODUCTS, amount(500 * MIB)))))
                .isEmpty();
        assertThat(overBudget(usage(10, Map.of(BANNERS, amount(90 * MIB), JOBS, amount(11 * MIB)))))
                .containsExactly("ads");
        assertThat(Budgets.condition(status).orElseThrow().message())
                .contains("ads (100Mi)")
                .hasSizeLessThan(200);
    }

    @Test
    void anUncertainEstimateNeitherStopsNorResumesCaches() {
        assertThat(overBudget(usage(0, Map.of(BANNERS, new Amount(50, 500 * MIB, 10 * MIB, 0, 0)))))
                .isEmpty();
        overBudget(banners(10, 101));
        assertThat(overBudget(usage(600, Map.of(), 0.5, false))).containsExactly("ads");
    }

    @Test
    void cachesResumeBelowEightyPercentAndNotWithinAMinute() {
        overBudget(banners(0, 101));
        assertThat(overBudget(banners(30, 10))).containsExactly("ads");
        assertThat(overBudget(banners(600, 81))).containsExactly("ads");
        assertThat(overBudget(banners(610, 79))).isEmpty();
        assertThat(overBudget(banners(620, 99))).isEmpty();
        assertThat(Budgets.condition(status)).isEmpty();
    }

    @Test
    void aRestartedOperatorKeepsTheDecisionButFollowsChangedBudgets() {
        overBudget(banners(0, 150));
        assertThat(ClusterUsageStatuses.withoutEstimates(budgets, status, START))
                .isSameAs(status);

        assertThat(Budgets.exceeded(ClusterUsageStatuses.withoutEstimates(Map.of("ads", 149 * MIB), status, START)))
                .hasSize(1);
        assertThat(Budgets.exceeded(ClusterUsageStatuses.withoutEstimates(Map.of("ads", 151 * MIB), status, START)))
                .isEmpty();
        assertThat(Budgets.exceeded(ClusterUsageStatuses.withoutEstimates(Map.of(), status, START)))
                .isEmpty();
    }

    @Test
    void noiseAndBookkeepingCauseNoStatusWrite() {
        budgets = Map.of();
        overBudget(usage(0, Map.of(Owner.REDTIER, amount(MIB))));
        assertThat(status).isNull();

        overBudget(banners(10, 100));
        ClusterUsageStatus first = status;
        overBudget(banners(86_400, 104));
        assertThat(status).isSameAs(first);
        overBudget(banners(86_410, 106));
        assertThat(status.getNamespaces().get(0).getMemoryBytes()).isEqualTo(106 * MIB);
    }

    @Test
    void smallOwnersOfAPolicyAreUpdatedEveryTwoMinutes() {
        PolicyUsageStatus first = policy(banners(0, 100), true, null);
        Map<Owner, Amount> withJob = Map.of(BANNERS, amount(100 * MIB), JOBS, amount(2048));

        assertThat(policy(usage(60, withJob), true, first)).isEqualTo(first);
        assertThat(policy(usage(121, withJob), true, first).getParts())
                .extracting(PartUsage::getName)
                .containsExactly("banners", "jobs");
    }

    @Test
    void aPolicyShowsOnlyItsOwnKeysAndHidesTheirNamesImmediately() {
        ClusterUsage usage = usage(0, Map.of(BANNERS, amount(MIB), PRODUCTS, amount(2 * MIB)));
        PolicyUsageStatus named = policy(usage, true, null);
        PolicyUsageStatus other = PolicyUsageStatuses.of(SHOP, "a/b", usage, EvictionReport.NONE, true, null)
                .orElseThrow();

        assertThat(named.getMemoryBytes()).isEqualTo(MIB);
        assertThat(named.getBiggestKeys()).hasSize(1);
        assertThat(other.toString()).doesNotContain("banners");
        assertThat(policy(usage, false, named).getBiggestKeys()).isNull();
        assertThat(policy(usage, true, policy(usage, false, named))).isEqualTo(named);
    }

    @Test
    void masksTheKeyNamesOfAnEntryThatIsKept() {
        ClusterUsage usage = usage(0, Map.of(BANNERS, amount(MIB)));
        PolicyUsageStatus stored = policy(usage, true, null);
        stored.getBiggestKeys().get(0).setKey("ads:banners:{/a?token=hunter2}");

        assertThat(policy(usage, true, stored).getBiggestKeys())
                .extracting("key")
                .containsExactly("ads:banners:{/a?token=***f5}");
    }

    @Test
    void keysOfADeletedPolicyBelongToNobody() {
        ClusterUsage usage = banners(0, 7).withOwners(KeyOwners.of(Map.of()));

        assertThat(usage.owners()).isEqualTo(Map.of(Owner.NOBODY, amount(7 * MIB)));
    }

    private static PolicyUsageStatus policy(ClusterUsage usage, boolean keyNames, PolicyUsageStatus before) {
        return PolicyUsageStatuses.of(ADS, "a/b", usage, EvictionReport.NONE, keyNames, before)
                .orElseThrow();
    }

    private static ClusterUsage banners(int second, long mebibytes) {
        return usage(second, Map.of(BANNERS, amount(mebibytes * MIB)));
    }

    private List<String> overBudget(ClusterUsage usage) {
        status = ClusterUsageStatuses.of(usage, budgets, status, usage.sampledAt());
        return Budgets.exceeded(status).stream().map(NamespaceUsage::getName).toList();
    }
}
