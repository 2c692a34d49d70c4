package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.RedisContainer;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Changes of CPU, memory and maxmemory on running Redis nodes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ResizeIT {

    private static final String CACHE = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemoryPercentOfLimit: %s, policy: %s}
            resources: {%s}
            """;
    private static final String SMALL = "limits: {memory: 256Mi}";
    private static final String LARGE = "limits: {memory: 512Mi}";

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aCacheGrowsWithoutARestartAndSurvivesAnInfeasibleSize() {
        String window = MaintenanceIT.closed();
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "resize", CACHE.formatted(50, "allkeys-lru", SMALL) + window)) {
            shop.awaitHealthy();
            shop.write(100, 0);
            String uid = pod(shop).getMetadata().getUid();

            shop.apply(CACHE.formatted(50, "allkeys-lru", LARGE) + window);
            shop.awaitApplied();
            awaitMaxMemory(shop, 256L << 20);
            shop.awaitEvents("PodResized");

            shop.apply(CACHE.formatted(50, "allkeys-lru", "limits: {memory: 900Gi}"));
            shop.awaitCondition("ConfigurationApplied", "False", "ResizePending");
            awaitMaxMemory(shop, 256L << 20);

            shop.apply(CACHE.formatted(50, "allkeys-lru", LARGE));
            shop.awaitApplied();
            eventually("the request is withdrawn").untilAsserted(() -> assertThat(
                            RedisContainer.memoryLimit(pod(shop).getSpec())
                                    .orElseThrow()
                                    .longValue())
                    .isEqualTo(512L << 20));

            shop.client()
                    .resource(pod(shop))
                    .subresource("resize")
                    .patch(
                            PatchContext.of(PatchType.STRATEGIC_MERGE),
                            "{\"spec\": {\"containers\": [{\"name\": \"redis\", \"resources\": {\"limits\": {\"memory\": \"600Mi\"}}}]}}");
            awaitMaxMemory(shop, 300L << 20);
            shop.awaitApplied();
            shop.awaitData(100);
            assertThat(pod(shop).getMetadata().getUid()).isEqualTo(uid);

            shop.apply(CACHE.formatted(50, "allkeys-lru", SMALL));
            assertThat(event(shop, "CacheLost")).contains("shop-0 loses 100 keys");
        }
    }

    @Test
    void aLowerMaxmemoryWaitsForAnApprovalOrReportsItsEvictions() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "shrink", CACHE.formatted(50, "noeviction", SMALL))) {
            shop.awaitHealthy();
            try (Jedis redis = shop.connect("shop")) {
                redis.eval("for i = 1, 20000 do redis.call('SET', 'key-' .. i, string.rep('x', 1000)) end");

                shop.apply(CACHE.formatted(6, "noeviction", SMALL));
                shop.awaitCondition("ConfigurationApplied", "False", "MemoryNeedsApproval");
                assertThat(redis.set("key-0", "accepted")).isEqualTo("OK");

                shop.apply(CACHE.formatted(6, "allkeys-lru", SMALL));
                Matcher estimate = Pattern.compile("about (\\d+) of 20001 keys").matcher(event(shop, "KeysEvicted"));
                assertThat(estimate.find()).isTrue();
                eventually("the estimate comes true").untilAsserted(() -> assertThat(20_001 - redis.dbSize())
                        .isCloseTo(Long.parseLong(estimate.group(1)), Percentage.withPercentage(10)));

                shop.client().resource("""
                        apiVersion: redtier.io/v1
                        kind: RateLimitPolicy
                        metadata: {name: web, namespace: shrink}
                        spec:
                          clusterRef: {name: shop}
                          targetRefs: [{group: apps, kind: Deployment, name: web}]
                          limits:
                            per-user:
                              algorithm: SlidingWindowLog
                              rate: {limit: 5, window: 1h}
                              key: [{from: Header, name: X-User-Id}]
                        """).create();
                RateLimitPolicy policy = shop.client()
                        .resources(RateLimitPolicy.class)
                        .inNamespace("shrink")
                        .withName("web")
                        .waitUntilCondition(found -> found.getStatus() != null, LIMIT.toSeconds(), TimeUnit.SECONDS);
                shop.apply(CACHE.formatted(3, "allkeys-lru", SMALL));
                shop.awaitCondition("ConfigurationApplied", "False", "MemoryNeedsApproval");
                String message =
                        shop.condition("ConfigurationApplied").orElseThrow().getMessage();
                assertThat(message).contains("the locks or counters of 1 policy");
                shop.annotate("redtier.io/approve", message.substring(message.lastIndexOf('=') + 1));
                awaitMaxMemory(shop, (256L << 20) * 3 / 100);
                shop.client().resource(policy).delete();
            }
        }
    }

    @Test
    void aChangeThatWaitsIsNotAppliedByARestartOfThePod() {
        String spec = "mode: %s\nversion: \"7.0\"\nmemory: {maxMemory: %s, policy: noeviction}\nconfig: {hz: \"%s\"}\n"
                + "persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}\n";
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "held", spec.formatted("Standalone", "64Mi", 10))) {
            shop.awaitHealthy();
            try (Jedis redis = shop.connect("shop")) {
                redis.eval("for i = 1, 10000 do redis.call('SET', 'key-' .. i, string.rep('x', 1000)) end");
            }

            shop.apply(spec.formatted("Standalone", "8Mi", 10));
            assertHeldThroughARestart(shop, "MemoryNeedsApproval");

            shop.apply(spec.formatted("Sentinel\nreplicas: 1", "64Mi", "banana"));
            assertHeldThroughARestart(shop, "Refused");
        }
    }

    private static void assertHeldThroughARestart(ClusterUnderTest shop, String reason) {
        shop.awaitCondition("ConfigurationApplied", "False", reason);
        Pod old = pod(shop);
        shop.client().resource(old).delete();

        eventually("the new pod accepts writes").ignoreExceptions().untilAsserted(() -> {
            assertThat(pod(shop).getMetadata().getUid())
                    .isNotEqualTo(old.getMetadata().getUid());
            try (Jedis redis = shop.connect("shop")) {
                assertThat(redis.set("key-0", "accepted")).isEqualTo("OK");
            }
            assertThat(shop.condition("Ready").orElseThrow().getStatus()).isEqualTo("True");
        });
        shop.awaitCondition("ConfigurationApplied", "False", reason);
        awaitMaxMemory(shop, 64L << 20);
    }

    private static Pod pod(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).get(0);
    }

    private static String event(ClusterUnderTest shop, String reason) {
        shop.awaitEvents(reason);
        return shop.client().v1().events().inNamespace(shop.namespace()).list().getItems().stream()
                .filter(event ->
                        event.getReason().equals(reason) && event.getType().equals("Warning"))
                .findFirst()
                .orElseThrow()
                .getMessage();
    }

    private static void awaitMaxMemory(ClusterUnderTest shop, long bytes) {
        try (Jedis redis = shop.connect("shop")) {
            eventually("maxmemory is " + bytes).untilAsserted(() -> assertThat(redis.configGet("maxmemory"))
                    .containsValue(String.valueOf(bytes)));
        }
    }
}
