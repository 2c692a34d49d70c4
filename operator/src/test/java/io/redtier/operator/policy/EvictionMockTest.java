package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.protocol.InfoReply;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.RestoreParams;
import redis.clients.jedis.params.SetParams;

/** The Redis of these tests stays above the reserve, so the operator deletes every value that it may delete. */
@ExtendWith(PolicyWorldExtension.class)
class EvictionMockTest {

    private static final String RECORD = "redtier:protected-caches";
    private static final String FAIL = "{ttl: 1h, onRedisFailure: {mode: Fail}}";
    private static final String BYPASS = "{ttl: 1h}";
    private static final CacheCounts IDLE = new CacheCounts(0, 0, 0, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false);
    private static final CacheCounts PUTS = new CacheCounts(0, 0, 0, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, true);
    private static final CacheCounts LOADS = new CacheCounts(0, 1, 1, 0, 0, Map.of(), Map.of(), 0, 0, 0, 0, 0, false);

    private final PolicyWorld world;
    private final Jedis redis;
    private String namespace;

    EvictionMockTest(PolicyWorld world) {
        this.world = world;
        this.redis = world.redis().connect();
    }

    @AfterEach
    void restore() {
        redis.configSet("maxmemory", "0");
        redis.del("ballast");
        redis.close();
        setEviction(false);
    }

    @Test
    void evictsDeclaredValuesAndCountsThem() {
        start("evict-values", "carts: " + FAIL + ", stock: {strategy: WriteBehind}");
        redis.set(namespace + ":products:warm-up", "x".repeat(100_000));

        assertKeeps("carts", "stock", "undeclared");

        world.eventually("the metric counts", () -> assertThat(world.metrics()
                        .get("redtier.policy.evicted.values")
                        .tags("namespace", namespace, "name", "web", "cache", "products")
                        .counter()
                        .count())
                .isEqualTo(1));
        // Starts the next sample.
        world.objects().cachePolicy(namespace, "other", "{name: redis}", "evict-other:", "caches: {other: {}}");
        world.eventually(
                "the status counts",
                () -> assertThat(String.valueOf(policy().get().getStatus())).contains("evictedValues=1"));
    }

    @Test
    void warnsOfEvictionOnlyFromACacheWithPutsAndNoLoads() {
        PolicyDocument document = start("evict-puts", "sessions: {}, idle: {}, reloaded: {}, empty: {}");
        report(document, "writer", Map.of("sessions", PUTS, "reloaded", PUTS, "empty", PUTS, "idle", IDLE));
        report(document, "reader", Map.of("reloaded", LOADS));
        Stream.of("sessions", "idle", "reloaded")
                .forEach(cache -> redis.set(key(cache), "{}", new SetParams().ex(3600)));

        assertKeeps();
        world.eventually("all values are evicted", () -> assertThat(redis.keys(namespace + ":*:{1}"))
                .isEmpty());

        world.eventually("a Warning names the field", () -> assertThat(world.client()
                        .v1()
                        .events()
                        .inNamespace(namespace)
                        .list()
                        .getItems())
                .filteredOn(event -> event.getReason().equals("PutValuesEvicted"))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.getType()).isEqualTo("Warning");
                    assertThat(event.getMessage()).contains("spec.caches.sessions.onlyCopy: true");
                }));
    }

    private void report(PolicyDocument document, String instance, Map<String, CacheCounts> caches) {
        redis.hset(
                KeySchema.reportsKey(document.workload()),
                instance,
                CurrentReports.of(instance, document.generation(), document.revision(), null, caches, Map.of())
                        .write());
    }

    @Test
    void keepsOnlyCopiesAfterChangesInBothDirectionsARecreationAndARestart() {
        start("evict-changes", "carts: " + FAIL + ", tokens: " + BYPASS);
        setEviction(true);
        declare("carts: " + BYPASS + ", tokens: " + FAIL);
        world.eventually(
                "the change is recorded", () -> assertThat(protection("tokens")).isNotNull());
        policy().delete();
        world.eventually("the policy is gone", () -> assertThat(policy().get()).isNull());

        world.restartOperator(() -> declare("carts: " + BYPASS + ", tokens: " + BYPASS));

        assertKeeps("carts", "tokens");
    }

    @Test
    void keepsOnlyCopiesOfAnEarlierOperatorUntilItsInstancesHaveLeft() {
        PolicyDocument old = start("evict-upgrade", "carts: {ttl: 100ms, onRedisFailure: {mode: Fail}}");
        String reports = KeySchema.reportsKey(old.workload());
        redis.hset(
                reports,
                "a",
                CurrentReports.of("a", old.generation(), old.revision(), null, Map.of(), Map.of())
                        .write());
        redis.set(namespace + ":carts:warm-up", "x".repeat(100_000));

        world.restartOperator(() -> {
            redis.del(RECORD);
            declare("carts: " + BYPASS);
        });

        setEviction(true);
        world.eventually("the status explains", () -> assertThat(
                        String.valueOf(policy().get().getStatus()))
                .contains("Cache carts is not evicted", "Enforced"));
        assertKeeps("carts");
        assertThat(protection("carts")).endsWith(" 0");
        redis.del(reports);
        world.eventually("the protection ends", () -> assertThat(redis.exists(key("carts")))
                .isFalse());
    }

    private PolicyDocument start(String name, String caches) {
        namespace = name;
        world.objects().durableShop(namespace);
        declare(caches);
        return world.published(namespace);
    }

    private void declare(String caches) {
        world.objects()
                .cachePolicy(
                        namespace, "web", "{name: redis}", namespace + ":", "caches: {products: {}, " + caches + "}");
    }

    /** The values of these caches are colder than the product, so they would be evicted before it. */
    private void assertKeeps(String... caches) {
        redis.set(key("products"), "{}", new SetParams().ex(3600));
        byte[] value = redis.dump(key("products"));
        Stream.of(caches)
                .forEach(cache -> redis.restore(key(cache), 3_600_000, value, new RestoreParams().idleTime(1000)));
        redis.setrange("ballast", 30 << 20, "x");
        redis.configSet(
                "maxmemory", Long.toString(InfoReply.parse(redis.info("memory")).usedBytes() * 5 / 4));
        setEviction(true);

        world.eventually("the product is evicted", () -> assertThat(redis.exists(key("products")))
                .isFalse());
        assertThat(caches).allMatch(cache -> redis.exists(key(cache)));
    }

    private void setEviction(boolean on) {
        world.edit(
                world.client()
                        .resources(RedisCluster.class)
                        .inNamespace(namespace)
                        .withName("redis"),
                cluster -> {
                    cluster.getSpec().getMemory().setEvictCachedValues(on);
                    cluster.getSpec().getMemory().setReservePercent(40);
                });
    }

    private String key(String cache) {
        return KeySchema.cacheKey(namespace + ":", cache, "1");
    }

    private String protection(String cache) {
        return redis.hget(RECORD, namespace + ":" + cache + ": " + namespace + "/Deployment/catalog");
    }

    private Resource<CachePolicy> policy() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("web");
    }
}
