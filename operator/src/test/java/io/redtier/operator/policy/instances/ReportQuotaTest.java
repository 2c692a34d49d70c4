package io.redtier.operator.policy.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.runtime.document.Workload;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportQuotaTest {

    private static final long MOST = 100;
    private static final ClusterId REDIS = new ClusterId("shop", "redis");
    private static final ClusterId OTHER = new ClusterId("shop", "other");
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    private static final Workload ORDERS = new Workload("shop", "Deployment", "orders");

    private final ReportQuota quota = new ReportQuota(MOST);

    private static Map<String, String> reports(int bytes) {
        return Map.of("i", "x".repeat(bytes - 1));
    }

    @Test
    void whatOthersOfTheNamespaceReportLeavesLessRoom() {
        quota.read(CATALOG, REDIS, reports(60));
        quota.read(CATALOG, OTHER, reports(10));

        assertThat(quota.room(ORDERS, REDIS)).isEqualTo(30);
        assertThat(quota.room(CATALOG, REDIS)).as("it may grow").isEqualTo(90);
        assertThat(quota.room(new Workload("bank", "Deployment", "catalog"), REDIS))
                .isEqualTo(MOST);

        quota.keepOnly(CATALOG, Set.of(OTHER));
        assertThat(quota.room(ORDERS, REDIS)).isEqualTo(90);
    }

    @Test
    void whoIsNotReadIsToldUntilThereIsRoom() {
        quota.unread(ORDERS, REDIS);

        assertThat(quota.warnings(ORDERS))
                .singleElement()
                .asString()
                .contains("RedisCluster shop/redis", "100-byte quota");
        assertThat(quota.warnings(CATALOG)).isEmpty();
        assertThat(quota.room(CATALOG, REDIS)).isEqualTo(MOST);

        quota.read(ORDERS, REDIS, reports(10));
        assertThat(quota.warnings(ORDERS)).isEmpty();
    }
}
