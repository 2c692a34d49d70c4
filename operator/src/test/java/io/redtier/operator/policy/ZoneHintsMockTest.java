package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** The operator tells instances which Redis nodes are in their zone. */
@ExtendWith(PolicyWorldExtension.class)
class ZoneHintsMockTest {

    private static final String NAMESPACE = "zone-hints";

    private final PolicyWorld world;

    ZoneHintsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void hintsFollowThePodsAndTheSpec() {
        world.objects().namespace(NAMESPACE, "");
        world.objects().deployment(NAMESPACE, "catalog");
        world.objects().secret(NAMESPACE, "redis");
        world.client().resource("""
                        apiVersion: redtier.io/v1alpha1
                        kind: RedisCluster
                        metadata: {namespace: %s, name: redis}
                        spec: {mode: Sentinel, replicas: 2, version: "7.0", memory: {maxMemory: 64Mi}, replicaReads: PreferSameZone}
                        """.formatted(NAMESPACE)).create();
        world.objects().primary(NAMESPACE, "redis", world.redis().host());
        for (String zone : new String[] {"a", "b", "c"}) {
            world.client().resource("""
                            apiVersion: v1
                            kind: Node
                            metadata: {name: hints-%1$s, labels: {topology.kubernetes.io/zone: zone-%1$s}}
                            """.formatted(zone)).create();
            pod("catalog-" + zone, zone, Map.of("app", "x"));
        }
        replica("redis-1", "a", "fd00::1");
        replica("redis-2", "b", "fd00::2");
        world.objects()
                .cachePolicy(
                        NAMESPACE,
                        "catalog",
                        "{name: redis}",
                        "hints:",
                        "caches: {products: {ttl: 1h, readFrom: PreferReplica}}");
        PolicyDocument document = world.published(NAMESPACE);
        String key = KeySchema.reportsKey(document.workload());

        try (Jedis redis = world.redis().connect()) {
            for (String id : new String[] {"a", "b", "c", "unknown"}) {
                redis.hset(
                        key,
                        id,
                        CurrentReports.of(
                                        "catalog-" + id,
                                        document.generation(),
                                        document.revision(),
                                        null,
                                        Map.of(),
                                        Map.of())
                                .write());
            }
            awaitHints(redis, key, Map.of("zone:a", "zone-a fd00::1", "zone:b", "zone-b fd00::2", "zone:c", "zone-c"));
            assertThat(world.condition(NAMESPACE, "catalog", "Enforced", "Enforced"))
                    .contains("all 4 instances");

            replica("redis-3", "c", "fd00::3");
            redis.hdel(key, "b");
            awaitHints(redis, key, Map.of("zone:a", "zone-a fd00::1", "zone:c", "zone-c fd00::3"));

            world.client()
                    .resources(RedisCluster.class)
                    .inNamespace(NAMESPACE)
                    .withName("redis")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"replicaReads\": \"AnyZone\"}}");
            awaitHints(redis, key, Map.of());
        }
        world.assertRightsSuffice();
    }

    private void awaitHints(Jedis redis, String key, Map<String, String> expected) {
        world.eventually("the hints are " + expected, () -> {
            Map<String, String> hints = redis.hgetAll(key).entrySet().stream()
                    .filter(field -> field.getKey().startsWith("zone:"))
                    .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            assertThat(hints).isEqualTo(expected);
        });
    }

    private void replica(String name, String zone, String address) {
        Pod pod = pod(name, zone, Map.of("redtier.io/cluster", "redis", "redtier.io/component", "redis"));
        world.client().resource(pod).editStatus(found -> new PodBuilder(found)
                .editStatus()
                .withPodIP(address)
                .endStatus()
                .build());
    }

    private Pod pod(String name, String zone, Map<String, String> labels) {
        return world.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(name)
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName("hints-" + zone)
                        .addNewContainer()
                        .withName("main")
                        .withImage("none")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
    }
}
