package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** A namespace that has more than the operator takes of one. */
@ExtendWith(PolicyWorldExtension.class)
class NamespaceQuotaMockTest {

    private static final String REDIS = "{name: redis}";
    private static final String PRODUCTS = "caches: {products: {ttl: 1h}}";

    private final PolicyWorld world;
    private final PolicyObjects objects;

    NamespaceQuotaMockTest(PolicyWorld world) {
        this.world = world;
        this.objects = world.objects();
    }

    @Test
    void theNewestPolicyIsNotAcceptedAndAllOthersGoOn() {
        objects.shop("crowd");
        objects.cachePolicy("crowd", "catalog", REDIS, "crowd:", PRODUCTS);
        for (int i = 1; i < PolicyWorld.MOST_POLICIES; i++) {
            Workload absent = new Workload("crowd", "Deployment", "absent-" + i);
            objects.cachePolicy(absent, "filler-" + i, REDIS, "crowd-" + i + "-x:", PRODUCTS);
        }
        world.condition("crowd", "filler-1", "Accepted", "TargetNotFound");

        objects.cachePolicy("crowd", "one-too-many", REDIS, "crowd-more:", "caches: {more: {ttl: 1h}}");

        assertThat(world.condition("crowd", "one-too-many", "Accepted", "QuotaExceeded"))
                .contains("namespace crowd has more than " + PolicyWorld.MOST_POLICIES + " policies", "delete some");
        objects.cachePolicy("crowd", "catalog", REDIS, "crowd:", "caches: {products: {ttl: 5m}}");
        world.eventually("an older one can be changed", () -> assertThat(
                        world.published("crowd").caches())
                .containsOnlyKeys("products")
                .extractingByKey("products")
                .satisfies(cache -> assertThat(cache.ttl()).isEqualTo(Duration.ofMinutes(5))));
        objects.shop("beside-crowd");
        objects.cachePolicy("beside-crowd", "catalog", REDIS, "beside-crowd:", PRODUCTS);
        world.condition("beside-crowd", "catalog", "Accepted", "Accepted");

        world.client()
                .resources(CachePolicy.class)
                .inNamespace("crowd")
                .withName("filler-1")
                .delete();
        world.condition("crowd", "one-too-many", "Accepted", "Accepted");
        world.eventually(
                "it is in force",
                () -> assertThat(world.published("crowd").caches()).containsOnlyKeys("products", "more"));
    }

    @Test
    @Slow
    void reportsBeyondTheLimitAreNotReadAndItsPolicySaysSo() {
        objects.shop("talkative");
        objects.cachePolicy("talkative", "catalog", REDIS, "talkative:", PRODUCTS);
        PolicyDocument document = world.published("talkative");
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), "one", "x".repeat(PolicyWorld.MOST_OF_REPORTS));

            world.eventually("the policy says it", () -> assertThat(
                            world.condition("talkative", "catalog", "Accepted", "Accepted"))
                    .contains("warning: the workload's instance reports on RedisCluster talkative/redis are ignored"));

            redis.del(KeySchema.reportsKey(new Workload("talkative", "Deployment", "catalog")));
            world.eventually("and rests when that is over", () -> assertThat(
                            world.condition("talkative", "catalog", "Accepted", "Accepted"))
                    .doesNotContain("warning:"));
        }
    }
}
