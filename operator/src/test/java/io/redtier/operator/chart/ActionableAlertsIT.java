package io.redtier.operator.chart;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/**
 * With the unmodified alerting rules, routine operations fire no alert, while a pending approval and discarded writes each
 * fire one. Some rules wait longer than this test runs, so routine operations must leave no pending alert either.
 */
@Slow(minutes = 8)
class ActionableAlertsIT {

    private static final String STANDALONE = """
            mode: Standalone
            version: "7.0"
            exporter: {enabled: true}
            memory: {maxMemory: 32Mi, policy: %s}
            podTemplate: {metadata: {annotations: {example.com/release: "%s"}}}
            """;

    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: 1
            exporter: {enabled: true}
            memory: {maxMemory: 64Mi}
            podTemplate: {metadata: {labels: {drained: "true"}, annotations: {example.com/release: "%s"}}}
            """;

    private MonitoredCluster cluster;

    @Test
    void onlyAPendingApprovalAndDiscardedWritesFireAlerts(@TempDir Path directory) throws IOException {
        // Closing the embedded cluster also removes the RedisClusters.
        try (MonitoredCluster started = MonitoredCluster.start(directory, 2)) {
            cluster = started;
            // This alert waits five minutes, in which the other steps run.
            requireApproval(
                    new ClusterUnderTest(cluster.kubernetes(), "approval", STANDALONE.formatted("noeviction", 0)));
            ClusterUnderTest cache =
                    new ClusterUnderTest(cluster.kubernetes(), "cache", STANDALONE.formatted("allkeys-lru", 0));
            ClusterUnderTest shop = new ClusterUnderTest(cluster.kubernetes(), "shop", SENTINEL.formatted(0));

            cache.awaitHealthy();
            scaleToZero();
            fill(cache);
            shop.awaitHealthy();
            shop.write(100, 1);
            // Prometheus sees an increase only after an earlier sample.
            awaitScrape();
            drain(shop);
            rollOut(shop);
            awaitScrape();
            await("no alert is pending").atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(
                            cluster.prometheus().alerts("ALERTS{namespace!='approval'}"))
                    .isEmpty());
            assertThat(everFired()).isSubsetOf("RedisActionRequired approval");

            discardWrites(shop);
            cluster.awaitAlarms("shop", "RedisWritesDiscarded");
            awaitScrape();
            await("each cause fires one alert")
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(this::everFired, fired -> fired.size() > 1);
            assertThat(everFired())
                    .containsExactlyInAnyOrder("RedisActionRequired approval", "RedisWritesDiscarded shop");
        }
    }

    private void requireApproval(ClusterUnderTest onlyCopy) {
        onlyCopy.awaitHealthy();
        onlyCopy.write(10, 0);
        onlyCopy.apply(STANDALONE.formatted("noeviction", 1));
        onlyCopy.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
        assertThat(onlyCopy.status().getPendingApprovals()).hasSize(1);
    }

    private void scaleToZero() {
        cluster.shell().run("""
                kubectl apply -n cache -f - <<'YAML'
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {name: hello}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: hello}]
                  limits:
                    all: {algorithm: FixedWindow, rate: {limit: 20, window: 1m}, key: [{from: Constant, name: all}]}
                YAML
                sed 's/namespace: shop/namespace: cache/; s/replicas: 2/replicas: 1/' ../dev/demo/manifests/hello.yaml | kubectl apply -f -
                kubectl -n cache wait --for=condition=Enforced rlim/hello --timeout=2m || { kubectl -n cache get rlim -o yaml; false; }
                kubectl -n cache scale deployment/hello --replicas=0
                kubectl -n cache wait --for=condition=Enforced=Unknown rlim/hello --timeout=2m
                """);
    }

    /** Writes twice the capacity, with the hit rate of a useful cache. */
    private void fill(ClusterUnderTest cache) {
        cluster.awaitFigure("redis_evicted_keys_total{namespace='cache'} == 0");
        try (Jedis jedis = cache.connect("shop")) {
            for (int i = 0; i < 4000; i++) {
                jedis.set("page-" + i, "x".repeat(16_000));
                jedis.strlen("page-" + i);
            }
        }
        cluster.awaitFigure("rate(redis_evicted_keys_total{namespace='cache'}[5m]) > 1"
                + " and redis_memory_used_bytes / redis_memory_max_bytes > 0.9");
    }

    /** The selector spares the only operator pod and the RedisClusters without replicas. */
    private void drain(ClusterUnderTest shop) {
        String primary = node(shop, NodeRole.Primary).getPod();
        cluster.shell().run("""
                node=$(kubectl -n shop get pod %s -o jsonpath='{.spec.nodeName}')
                kubectl drain "$node" --pod-selector drained=true --delete-emptydir-data --timeout=3m
                kubectl uncordon "$node"
                """.formatted(primary));
        cluster.awaitFigure("redtier_rediscluster_primary_changes_total{namespace='shop'} > 0");
        shop.awaitData(100);
        shop.awaitHealthy();
    }

    private static void rollOut(ClusterUnderTest shop) {
        List<String> before = podUids(shop);
        shop.apply(SENTINEL.formatted(1));
        eventually("all Redis pods are replaced")
                .atMost(LIMIT.multipliedBy(2))
                .untilAsserted(() -> assertThat(podUids(shop)).hasSize(2).doesNotContainAnyElementsOf(before));
        shop.awaitApplied();
        shop.awaitData(100);
    }

    /** Deletes the primary's pod while its replica lacks a write. A crash would fire RedisFailover too. */
    private void discardWrites(ClusterUnderTest shop) {
        NodeStatus primary = node(shop, NodeRole.Primary);
        String replica = node(shop, NodeRole.Replica).getPod();
        cluster.kubernetes().faults().freeze("shop", replica);
        try (Jedis jedis = shop.connectTo(primary)) {
            jedis.clientKill(ClientKillParams.clientKillParams().type(ClientType.REPLICA));
            jedis.set("lost", "1");
        }
        // By then, the operator has observed the write.
        cluster.awaitFigure("redtier_rediscluster_ready_replicas{namespace='shop'} == 0");
        awaitScrape();
        cluster.shell().run("kubectl -n shop delete pod " + primary.getPod() + " --timeout=2m");
        cluster.kubernetes().faults().resume("shop", replica);
        shop.awaitData(100);
        shop.awaitHealthy();
        try (Jedis jedis = shop.connect("shop")) {
            assertThat(jedis.exists("lost")).isFalse();
        }
    }

    /** Waits until Prometheus has scraped the operator again, and has had time to evaluate its rules. */
    private void awaitScrape() {
        cluster.awaitFigure("timestamp(redtier_rediscluster_discarded_histories_total{namespace='shop'}) > "
                + Instant.now().plusSeconds(6).getEpochSecond());
    }

    private List<String> everFired() {
        return cluster.prometheus().alerts("count_over_time(ALERTS{alertstate='firing'}[1h])");
    }

    private static List<String> podUids(ClusterUnderTest shop) {
        return shop.pods("redis").stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }

    private static NodeStatus node(ClusterUnderTest shop, NodeRole role) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == role)
                .findFirst()
                .orElseThrow();
    }
}
