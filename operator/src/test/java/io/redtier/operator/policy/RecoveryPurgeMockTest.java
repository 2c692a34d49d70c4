package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.rules.Generations;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.EmptiedStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.RecoveryPurgeStatus;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** What policies do when the status of their RedisCluster reports an automatic recovery. */
@ExtendWith(PolicyWorldExtension.class)
class RecoveryPurgeMockTest {

    private static final String CACHES = "caches: {products: {ttl: 1h}, prices: {ttl: 1h}}";

    private final PolicyWorld world;

    @TempDir
    Path binding;

    RecoveryPurgeMockTest(PolicyWorld world) {
        this.world = world;
    }

    @BeforeAll
    static void withoutPeriodicVerification(PolicyWorld world) {
        world.restartOperator("redtier.policy.verify-every", "1h");
    }

    @Test
    void reloadableCachesOfAllNamespacesArePurgedAndTheDocumentIsRestored() throws IOException {
        PolicyObjects objects = world.objects();
        objects.namespace("platform", "");
        objects.redisCluster("platform", "redis", "noeviction", "from: All", "{mode: AppendOnly, size: 1Gi}");
        objects.secret("platform", "redis");
        objects.shop("tenant");
        objects.cachePolicy(
                "tenant",
                "catalog",
                "{name: redis, namespace: platform}",
                "tenant:",
                "caches: {products: {ttl: 1h, nearCache: {maxEntries: 10, ttl: 1h}},"
                        + " sessions: {ttl: 1h, onRedisFailure: {mode: Fail}}, views: {ttl: 1h, strategy: WriteBehind}}");
        PolicyDocument document = world.published("tenant");
        world.edit(cluster("platform"), cluster -> cluster.getSpec()
                .setAutoRecovery(Serialization.unmarshal("enabled: true", AutoRecoverySpec.class)));
        world.eventually("the warning", () -> assertThat(world.condition("tenant", "catalog", "Accepted", "Accepted"))
                .contains("warning: ", "spec.caches.sessions", "spec.autoRecovery"));
        try (Redtier app = LocalApp.start(world, document, binding);
                Jedis redis = world.redis().connect()) {
            Cache<Integer> products = app.cache("products", Integer.class);
            products.invalidateAll();
            products.get("1", key -> 1);
            assertThat(products.get("1", key -> 2).value()).isEqualTo(1);
            // An older copy has an earlier generation of the cache and of the document.
            redis.mset(
                    KeySchema.generationKey("tenant:", "products"),
                    "1",
                    KeySchema.generationCopyKey("tenant:", "products"),
                    "1");
            redis.set(KeySchema.policyKey(document.workload()), Generations.json(document.withGeneration(1)));

            RecoveryPurgeStatus purge = awaitPurge("tenant", recover("platform"), "products");

            assertThat(purge.getCluster()).isEqualTo("platform/redis");
            assertThat(purge.getKeptCaches()).containsExactly("sessions", "views");
            assertThat(generation("tenant", "sessions")).isNull();
            assertThat(generation("tenant", "views")).isNull();
            assertThat(world.published("tenant")).isEqualTo(document);
            world.eventually(
                    "the value is loaded again",
                    () -> assertThat(products.get("1", key -> 3).value()).isEqualTo(3));
            world.event(
                    "tenant",
                    "catalog",
                    "CachesEmptied",
                    "products, after the recovery of RedisCluster platform/redis");
        }
    }

    @Test
    void eachRecoveryPurgesOnceAcrossRestartsAndOnAFullRedis() {
        world.objects().shop("once");
        world.objects().redisCluster("once", "other", "noeviction", "");
        world.objects()
                .cachePolicy(
                        "once",
                        "catalog",
                        "{name: redis}",
                        "once:",
                        "caches: {products: {ttl: 1h}, prices: {ttl: 1h, clusterRef: {name: other}}}");
        world.published("once");
        report("once", null);
        request("once", "prices/1");
        assertThat(generation("once", "products")).as("during the recovery").isNull();

        AtomicReference<String> recovery = new AtomicReference<>();
        world.restartOperator(() -> recovery.set(recover("once")));
        awaitPurge("once", recovery.get(), "products");
        assertThat(status("once").getEmptied().getRequest()).isEqualTo("prices/1");
        String first = generation("once", "products");
        world.restartOperator();
        request("once", "prices/2");
        assertThat(generation("once", "products")).isNotNull().isEqualTo(first);

        try (Jedis redis = world.redis().connect()) {
            redis.configSet(Map.of("maxmemory-policy", "noeviction", "maxmemory", "1"));
            try {
                awaitPurge("once", recover("once"), "products");
            } finally {
                redis.configSet("maxmemory", "0");
            }
        }
        assertThat(generation("once", "products")).isGreaterThan(first);
    }

    @Test
    void onlyTheFailedPurgeIsRetried() {
        world.objects().shop("retry");
        world.objects().cachePolicy("retry", "catalog", "{name: redis}", "retry:", CACHES);
        world.published("retry");
        try (Jedis redis = world.redis().connect()) {
            String blocked = KeySchema.generationKey("retry:", "prices");
            redis.lpush(blocked, "wrong type");
            String recovery = recover("retry");
            assertThat(world.condition("retry", "catalog", "CachesNotEmptied", "RecoveryPurgeFailed"))
                    .contains("prices: RedisCluster retry/redis", "WRONGTYPE");
            awaitPurge("retry", recovery, "products");
            String products = generation("retry", "products");

            redis.del(blocked);

            awaitPurge("retry", recovery, "prices", "products");
            assertThat(generation("retry", "prices")).isNotNull();
            assertThat(generation("retry", "products")).isEqualTo(products);
            assertThat(Conditions.find(status("retry").getConditions(), "CachesNotEmptied"))
                    .isEmpty();
        }
    }

    @Test
    void aRejectedStatusDoesNotRepeatThePurge() {
        world.objects().shop("denied");
        world.objects().cachePolicy("denied", "catalog", "{name: redis}", "denied:", CACHES);
        world.published("denied");
        world.deny("/denied/cachepolicies/catalog/status");
        String recovery;
        String first;
        try {
            recovery = recover("denied");
            world.event("denied", "catalog", "CachesEmptied", "after the recovery");
            first = generation("denied", "products");
            String prices = generation("denied", "prices");
            annotate("denied", "prices/1");
            world.eventually("another reconciliation", () -> assertThat(generation("denied", "prices"))
                    .isNotEqualTo(prices));
            assertThat(status("denied")).matches(status -> status == null || status.getRecoveryPurges() == null);
        } finally {
            world.deny(null);
        }
        request("denied", "prices/2");

        awaitPurge("denied", recovery, "prices", "products");
        assertThat(generation("denied", "products")).isEqualTo(first);
    }

    private String recover(String namespace) {
        String now = Instant.now().toString();
        report(namespace, now);
        return now;
    }

    private void report(String namespace, String completionTime) {
        RecoveryStatus recovery = new RecoveryStatus();
        recovery.setTime(Instant.now().toString());
        recovery.setCompletionTime(completionTime);
        cluster(namespace).editStatus(cluster -> {
            cluster.getStatus().setLastRecovery(recovery);
            return cluster;
        });
    }

    private RecoveryPurgeStatus awaitPurge(String namespace, String recovery, String... caches) {
        world.eventually("the status records the purge", () -> {
            assertThat(status(namespace)).isNotNull();
            assertThat(status(namespace).getRecoveryPurges())
                    .singleElement()
                    .returns(recovery, RecoveryPurgeStatus::getRecoveryTime)
                    .returns(List.of(caches), RecoveryPurgeStatus::getCaches);
        });
        return status(namespace).getRecoveryPurges().get(0);
    }

    private void annotate(String namespace, String value) {
        world.edit(policy(namespace), policy -> policy.getMetadata().setAnnotations(Map.of("redtier.io/empty", value)));
    }

    private void request(String namespace, String value) {
        annotate(namespace, value);
        world.eventually("the status confirms " + value, () -> assertThat(status(namespace))
                .extracting(PolicyStatus::getEmptied)
                .extracting(EmptiedStatus::getRequest)
                .isEqualTo(value));
    }

    private String generation(String namespace, String cache) {
        try (Jedis redis = world.redis().connect()) {
            return redis.get(KeySchema.generationKey(namespace + ":", cache));
        }
    }

    private PolicyStatus status(String namespace) {
        return policy(namespace).get().getStatus();
    }

    private Resource<CachePolicy> policy(String namespace) {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("catalog");
    }

    private Resource<RedisCluster> cluster(String namespace) {
        return world.client()
                .resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName("redis");
    }
}
