package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.ADS;
import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.JOBS;
import static io.redtier.operator.usage.Usages.MIB;
import static io.redtier.operator.usage.Usages.PRODUCTS;
import static io.redtier.operator.usage.Usages.REPORTS;
import static io.redtier.operator.usage.Usages.amount;
import static io.redtier.operator.usage.Usages.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.usage.UsageAdvice;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdvisorTest {

    private static final CacheEntry HOUR =
            PolicyDocuments.read("""
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "a", "kind": "Deployment", "name": "b"},
             "clusters": {"a/b": {"mode": "Standalone", "endpoints": ["b:6379"]}},
             "caches": {"c": {"cluster": "a/b", "keyPrefix": "c:", "ttl": "1h"}}}
            """.getBytes(StandardCharsets.UTF_8)).caches().get("c");

    private static final List<Advisor.Cache> CACHES = List.of(
            new Advisor.Cache(PRODUCTS, HOUR, 9_700),
            new Advisor.Cache(BANNERS, HOUR, 300),
            new Advisor.Cache(REPORTS, HOUR, 0));

    private static final Map<Owner, Amount> OWNERS = Map.of(
            PRODUCTS, amount(500 * MIB),
            BANNERS, amount(300 * MIB),
            REPORTS, new Amount(200, 200 * MIB, 200 * MIB, 0, 0));

    @Test
    void ranksCachesByMemoryPerHitAndSparesThoseThatEarnTheirMemory() {
        ClusterUsage full = usage(0, OWNERS, 0.91, true);
        List<UsageAdvice> advice = Advisor.advise(full, CACHES, false);

        assertThat(advice)
                .extracting(one -> one.getFinding() + " " + one.getAction())
                .containsExactly(
                        "Cache reports holds 20% of the data and reports no hits. Shorten spec.caches.reports.ttl from 1h to 30m, or set spec.caches.reports.storage.compressAbove to 1Ki."
                                + " To compare TTLs before Redis evicts, run kubectl redtier advise catalog -n shop.",
                        "Cache banners holds 30% of the data and serves 3% of the cache hits. Shorten spec.caches.banners.ttl from 1h to 30m."
                                + " To compare TTLs before Redis evicts, run kubectl redtier advise web -n ads.");
        assertThat(PolicyUsageStatuses.of(ADS, "a/b", full.withAdvice(advice), EvictionReport.NONE, true, null)
                        .orElseThrow()
                        .getAdvice())
                .containsExactly(advice.get(1));
    }

    @Test
    void beginsAboveNinetyPercentAndEndsBelowEightyFive() {
        assertThat(Advisor.advise(usage(0, OWNERS, 0.89, true), CACHES, false)).isEmpty();
        assertThat(Advisor.advise(usage(0, OWNERS, 0.86, true), CACHES, true)).isNotEmpty();
        assertThat(Advisor.advise(usage(0, OWNERS, 0.84, true), CACHES, true)).isEmpty();
    }

    @Test
    void doesNotBlameCachesForOtherData() {
        Map<Owner, Amount> unowned = Map.of(PRODUCTS, amount(100 * MIB), Owner.NOBODY, amount(900 * MIB));
        assertThat(Advisor.advise(usage(0, unowned, 0.95, true), CACHES, false))
                .extracting(UsageAdvice::getFinding)
                .containsExactly("Keys that belong to no policy hold 90% of the data.");

        Map<Owner, Amount> jobs = Map.of(PRODUCTS, amount(MIB), JOBS, amount(900 * MIB));
        assertThat(Advisor.advise(usage(0, jobs, 0.95, true), CACHES, false))
                .extracting(UsageAdvice::getFinding)
                .containsExactly("No cache holds 5% of the data or more.");
    }
}
