package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.PendingApproval;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Edits that start or end eviction on a running Redis. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class EvictionPolicyIT {

    private static final String DURABLE = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 8Mi%s}
            persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}
            """;
    private static final String EVICTING = DURABLE.formatted(", policy: allkeys-lru");

    EmbeddedCluster kubernetes;

    @Test
    void evictionUnderAQueueWaitsForAnApprovalAlsoThroughARestart() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "starts-evicting", DURABLE.formatted(", evictCachedValues: true"))) {
            shop.awaitHealthy();
            assertThat(evictionPolicy(shop)).isEqualTo("noeviction");
            addQueue(shop);
            awaitAccepted(shop, "Accepted");

            shop.apply(EVICTING);
            awaitRequest(shop, "StartEviction");
            awaitAccepted(shop, "UnsafeEviction");
            restart(shop);
            assertThat(evictionPolicy(shop)).isEqualTo("noeviction");

            shop.annotate("redtier.io/approve", awaitRequest(shop, "StartEviction"));
            shop.awaitApplied();
            assertThat(evictionPolicy(shop)).isEqualTo("allkeys-lru");
            policy(shop).delete();
        }
    }

    @Test
    void aFullCacheKeepsEvictingUntilItsSpecNamesNoeviction() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "ends-evicting", EVICTING)) {
            shop.awaitHealthy();
            try (Jedis redis = shop.connect("shop")) {
                for (int i = 0; i < 200; i++) {
                    redis.set("page-" + i, "x".repeat(50_000));
                }
            }

            shop.apply(DURABLE.formatted(""));
            awaitRequest(shop, "EndEviction");
            assertThat(evictionPolicy(shop)).isEqualTo("allkeys-lru");
            addQueue(shop);
            awaitAccepted(shop, "UnsafeEviction");

            shop.apply(DURABLE.formatted(", policy: noeviction"));
            eventually("Redis stops evicting")
                    .untilAsserted(() -> assertThat(evictionPolicy(shop)).isEqualTo("noeviction"));
            policy(shop).delete();
        }
    }

    private static void addQueue(ClusterUnderTest shop) {
        shop.client().resource("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: worker, namespace: %s}
                spec:
                  replicas: 0
                  selector: {matchLabels: {app: worker}}
                  template:
                    metadata: {labels: {app: worker}}
                    spec: {containers: [{name: app, image: app}]}
                """.formatted(shop.namespace())).create();
        shop.client().resource("""
                apiVersion: redtier.io/v1
                kind: CachePolicy
                metadata: {name: worker, namespace: %s}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: worker}]
                  keyPrefix: "worker:"
                  queues: {mails: {}}
                """.formatted(shop.namespace())).create();
    }

    private static Resource<CachePolicy> policy(ClusterUnderTest shop) {
        return shop.client()
                .resources(CachePolicy.class)
                .inNamespace(shop.namespace())
                .withName("worker");
    }

    private static void awaitAccepted(ClusterUnderTest shop, String reason) {
        eventually("Accepted has the reason " + reason).ignoreExceptions().untilAsserted(() -> assertThat(
                        policy(shop).get().getStatus().getConditions())
                .anyMatch(found ->
                        found.getType().equals("Accepted") && found.getReason().equals(reason)));
    }

    private static String awaitRequest(ClusterUnderTest shop, String kind) {
        shop.awaitCondition("ConfigurationApplied", "False", "MemoryNeedsApproval");
        return eventually("the status offers " + kind)
                .ignoreExceptions()
                .until(
                        () -> shop.status().getPendingApprovals().stream()
                                .filter(approval -> approval.getKind().equals(kind))
                                .map(PendingApproval::getId)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void restart(ClusterUnderTest shop) {
        Pod old = shop.pods(Labels.REDIS).get(0);
        shop.client().resource(old).delete();
        eventually("the new pod answers").ignoreExceptions().untilAsserted(() -> {
            assertThat(shop.pods(Labels.REDIS).get(0).getMetadata().getUid())
                    .isNotEqualTo(old.getMetadata().getUid());
            assertThat(evictionPolicy(shop)).isNotEmpty();
        });
    }

    private static String evictionPolicy(ClusterUnderTest shop) {
        try (Jedis redis = shop.connectTo(shop.status().getNodes().get(0))) {
            return redis.configGet("maxmemory-policy").get("maxmemory-policy");
        }
    }
}
