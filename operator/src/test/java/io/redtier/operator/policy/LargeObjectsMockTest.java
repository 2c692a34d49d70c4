package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Objects of which the operator caches only placeholders work like all others. */
@ExtendWith(PolicyWorldExtension.class)
class LargeObjectsMockTest {

    private final PolicyWorld world;

    LargeObjectsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void aLargePolicyOfALargeRedisClusterSurvivesARestartAndCanBeChanged() {
        world.objects().shop("large");
        world.objects().cachePolicy("large", "catalog", "{name: redis}", "large:", "caches: {products: {ttl: 1h}}");
        world.published("large");

        world.restartOperator(() -> {
            enlarge(CachePolicy.class, "catalog");
            enlarge(RedisCluster.class, "redis");
            enlarge(Secret.class, "redis-auth");
        });
        world.edit(
                world.client().resources(CachePolicy.class).inNamespace("large").withName("catalog"),
                policy -> policy.getSpec().getCaches().get("products").setTtl("5m"));

        world.eventually("the change is in Redis", () -> assertThat(
                        world.inRedis("large").caches().get("products").ttl())
                .isEqualTo(Duration.ofMinutes(5)));
    }

    private void enlarge(Class<? extends HasMetadata> kind, String name) {
        world.edit(world.client().resources(kind).inNamespace("large").withName(name), object -> {
            for (int i = 0; i < 2000; i++) {
                object.getMetadata().getLabels().put("padding.".repeat(25) + "example/" + i, "x".repeat(60));
            }
        });
    }
}
