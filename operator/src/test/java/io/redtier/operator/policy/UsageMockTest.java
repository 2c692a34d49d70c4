package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.usage.BigKey;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.HotKey;
import io.redtier.crds.usage.NamespaceUsage;
import io.redtier.crds.usage.PartUsage;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

@ExtendWith(PolicyWorldExtension.class)
class UsageMockTest {

    private static final String REDIS = "{name: redis}";

    private final PolicyWorld world;

    UsageMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void onlyTheOwnerOfAPrefixSeesItsKeys() {
        String namespace = "usage-keys";
        try (Jedis redis = world.redis().connect()) {
            redis.setrange("used:products:{\u001b}", 200_000, "x");
        }
        world.objects().shop(namespace);
        world.objects().cachePolicy(namespace, "owner", REDIS, "used:", "caches: {products: {ttl: 1h}}");
        PolicyDocument document = world.published(namespace);
        world.objects().cachePolicy(namespace, "curious", REDIS, "used:products:", "caches: {other: {ttl: 1h}}");
        world.condition(namespace, "curious", "Accepted", "Conflicted");
        CacheCounts counts = new CacheCounts(5, 4, 4, 0, 0, Map.of(), Map.of("hot\n", 9L), 0, 0, 0, 0, 0, false);
        InstanceReport report = CurrentReports.of(
                "a", document.generation(), document.revision(), null, Map.of("products", counts), Map.of());
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), "a", report.write());
        }

        world.eventually("the owner's status names the keys", () -> {
            var status = policy(namespace, "owner").get().getStatus();
            assertThat(status.getUsage()).singleElement().satisfies(usage -> {
                assertThat(usage.getParts())
                        .extracting(PartUsage::getKind, PartUsage::getName, PartUsage::getKeysWithoutTtl)
                        .containsExactly(tuple("Cache", "products", 1L));
                assertThat(usage.getBiggestKeys()).extracting(BigKey::getKey).containsExactly("used:products:{\\x1b}");
            });
            assertThat(status.getCaches())
                    .flatExtracting(CacheStatus::getHotKeys)
                    .extracting(HotKey::getKey)
                    .containsExactly("hot\\x0a");
        });
        assertThat(policy(namespace, "curious").get().getStatus().getUsage()).isNull();
        assertThat(world.metrics()
                        .get("redtier.policy.memory.bytes")
                        .tags("namespace", namespace, "entry", "products")
                        .gauge()
                        .value())
                .isGreaterThan(200_000);

        world.edit(policy(namespace, "owner"), policy -> policy.getSpec().setReportTopKeys(false));
        world.eventually("the names are gone", () -> assertThat(
                        policy(namespace, "owner").get().getStatus().toString())
                .contains("memoryBytes")
                .doesNotContain("\\x1b", "\\x0a"));
    }

    @Test
    void cachesFollowTheBudgetAlsoWhileTheirPolicyIsRejected() {
        String namespace = "usage-budget";
        world.objects().shop(namespace);
        world.objects().cachePolicy(namespace, "web", REDIS, "budget:", "caches: {products: {ttl: 1h}}");
        PolicyDocument usual = world.published(namespace);

        setOverBudget(namespace, "2026-01-01T00:00:00Z");
        assertThat(world.condition(namespace, "web", "BudgetExceeded", "NamespaceOverBudget"))
                .contains("4Mi");
        world.event(namespace, "web", "BudgetExceeded", "store no new values");
        world.eventually("the cache stores nothing", () -> {
            var cache = world.inRedis(namespace).caches().get("products");
            assertThat(cache.overBudget()).isNotNull();
        });

        world.edit(
                policy(namespace, "web"),
                policy -> policy.getSpec().getClusterRef().setName("missing"));
        world.condition(namespace, "web", "Accepted", "ClusterNotFound");
        setOverBudget(namespace, null);
        world.eventually("the cache is as before", () -> {
            assertThat(world.inRedis(namespace).caches()).isEqualTo(usual.caches());
            assertThat(Conditions.find(
                            policy(namespace, "web").get().getStatus().getConditions(), "BudgetExceeded"))
                    .isEmpty();
        });
    }

    private Resource<CachePolicy> policy(String namespace, String name) {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName(name);
    }

    /** Plays the reconciler of the RedisCluster. */
    private void setOverBudget(String namespace, String since) {
        NamespaceUsage used = new NamespaceUsage();
        used.setName(namespace);
        used.setBudgetBytes(4L << 20);
        used.setOverBudgetSince(since);
        ClusterUsageStatus usage = new ClusterUsageStatus();
        usage.setNamespaces(List.of(used));
        RedisCluster cluster = world.client()
                .resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName("redis")
                .get();
        cluster.getStatus().setUsage(usage);
        world.client().resource(cluster).updateStatus();
    }
}
