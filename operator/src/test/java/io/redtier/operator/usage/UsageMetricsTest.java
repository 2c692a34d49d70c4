package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.MIB;
import static io.redtier.operator.usage.Usages.amount;
import static io.redtier.operator.usage.Usages.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.operator.MetricsTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Compares the usage metrics with docs/metrics.md. */
@SuppressWarnings("deprecation") // Quarkus uses this Prometheus registry
public class UsageMetricsTest {

    /** Matches the names of the operator's metrics that come from sampling. */
    public static final String NAMES =
            "redtier_(namespace_.*|policy_(memory_bytes|.*keys)|rediscluster_(unowned|without_ttl|last_sample)_.*)";

    private final PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final UsageMetrics metrics = new UsageMetrics(prometheus, "cache", "shared");

    @Test
    void namesAndLabelsAreDocumented() {
        update();

        Map<String, Set<String>> listed = MetricsTable.labels("Operator");
        listed.keySet().removeIf(name -> !name.matches(NAMES));
        assertThat(MetricsTable.served(prometheus.scrape())).isNotEmpty().isEqualTo(listed);
    }

    @Test
    void clearRemovesAllSeries() {
        update();
        assertThat(prometheus
                        .get("redtier.policy.memory.bytes")
                        .tag("entry", "banners")
                        .gauge()
                        .value())
                .isEqualTo(3.0 * MIB);

        metrics.clear();

        assertThat(prometheus.getMeters()).isEmpty();
    }

    private void update() {
        NamespaceUsage namespace = new NamespaceUsage();
        namespace.setName("ads");
        namespace.setBudgetBytes(100 * MIB);
        ClusterUsageStatus status = new ClusterUsageStatus();
        status.setNamespaces(List.of(namespace));
        metrics.update(Optional.of(usage(0, Map.of(BANNERS, amount(3 * MIB)))), status);
    }
}
