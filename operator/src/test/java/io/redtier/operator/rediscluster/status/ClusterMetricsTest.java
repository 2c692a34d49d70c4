package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.MetricsTable;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.usage.UsageMetricsTest;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation") // Quarkus has this registry
class ClusterMetricsTest {

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterMetrics metrics = new ClusterMetrics(registry);

    @Test
    void nothingIsLeftOfAClusterThatIsGone() {
        RedisCluster shop = cluster("shop");
        metrics.update(shop, true, 2, Optional.of(Instant.ofEpochSecond(7)));
        metrics.primaryChanged(shop);
        metrics.update(cluster("other"), true, 2, Optional.empty());
        assertThat(registry.get("redtier.rediscluster.primary.changes")
                        .counter()
                        .count())
                .isEqualTo(1);

        metrics.remove(shop);

        assertThat(registry.getMeters()).hasSize(6).allMatch(meter -> "other"
                .equals(meter.getId().getTag("name")));
    }

    @Test
    void theReserveFollowsTheSpec() {
        assertThat(reserve(EvictionPolicy.NOEVICTION, null)).isEqualTo(10);
        assertThat(reserve(EvictionPolicy.NOEVICTION, 2)).isEqualTo(2);
        assertThat(reserve(EvictionPolicy.VOLATILE_LRU, 2)).isZero();
    }

    private double reserve(EvictionPolicy policy, Integer percent) {
        RedisCluster shop = cluster("shop");
        shop.getSpec().getMemory().setPolicy(policy);
        shop.getSpec().getMemory().setReservePercent(percent);
        metrics.update(shop, true, 2, Optional.empty());
        return registry.get("redtier.rediscluster.memory.reserve.percent")
                .gauge()
                .value();
    }

    @Test
    void theyAreThoseOfTheManual() {
        PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        ClusterMetrics served = new ClusterMetrics(prometheus);
        served.update(cluster("shop"), true, 2, Optional.empty());
        served.primaryChanged(cluster("shop"));
        NodeStatus node = new NodeStatus();
        node.setPod("shop-0");
        RedisClusterStatus status = new RedisClusterStatus();
        status.setNodes(List.of(node));
        status.setSource(new SourceStatus());
        status.getSource().setLagSeconds(0L);
        status.getSource().setLagBytes(0L);
        status.setConditions(List.of(
                new ConditionBuilder()
                        .withType("SourceFenced")
                        .withStatus("True")
                        .withReason("WritesRejected")
                        .build(),
                new ConditionBuilder().withType("CopyIntact").withStatus("True").build()));
        new TopologyMetrics(prometheus).update(cluster("shop"), status, Set.of(), Instant.EPOCH);
        new DiscardReport(new ClusterMemory(), null, prometheus, Clock.systemUTC()).update(cluster("shop"), List.of());

        Map<String, Set<String>> listed = MetricsTable.labels("Operator");
        listed.keySet()
                .removeIf(name -> !name.startsWith("redtier_rediscluster_") || name.matches(UsageMetricsTest.NAMES));
        assertThat(MetricsTable.served(prometheus.scrape())).isEqualTo(listed);
    }

    private static RedisCluster cluster(String name) {
        RedisCluster cluster = new RedisCluster();
        cluster.getMetadata().setNamespace("shop");
        cluster.getMetadata().setName(name);
        cluster.getMetadata().setUid(name + "-uid");
        cluster.setSpec(new RedisClusterSpec());
        cluster.getSpec().setMemory(new MemorySpec());
        return cluster;
    }
}
