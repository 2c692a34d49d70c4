package io.redtier.operator.policy.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.testredis.NeedsLinux;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The workloads that an edit must not start eviction under. */
@NeedsLinux(programs = "redis-server")
class StatefulPoliciesMockTest {

    private static final String LOCKS = "locks: {payment: {}}";
    private static final String CACHES = "caches: {products: {ttl: 1h}}";

    private PolicyWorld world;

    @BeforeEach
    void start(@TempDir Path directory) {
        world = new PolicyWorld(directory);
        for (String namespace : List.of("shop", "guest")) {
            world.objects().namespace(namespace, "");
            world.objects().deployment(namespace, "catalog");
        }
        world.objects().redisCluster("shop", "redis", "noeviction", "from: All");
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void anAcceptedLockCountsBeforeTheInformerHasItsConfigMap() {
        world.restartOperatorWithout("configmaps");

        accept("shop", LOCKS);

        assertThat(workloads()).hasValue(1);
    }

    @Test
    void aLockCountsThroughARestartUntilItsPolicyIsDeleted() {
        accept("shop", CACHES);
        assertThat(workloads()).hasValue(0);
        accept("guest", LOCKS);

        world.restartOperator();
        assertThat(workloads()).hasValue(1);

        world.client().resources(CachePolicy.class).inNamespace("guest").delete();
        world.eventually("no workload counts", () -> assertThat(workloads()).hasValue(0));
    }

    @Test
    void theNumberIsUnknownWhileTheNamespaceOfAWorkloadIsInaccessible() {
        accept("guest", LOCKS);

        world.restartOperator(List.of("shop", "guest"), List.of("shop"));

        assertThat(workloads()).isEmpty();
    }

    private void accept(String namespace, String entries) {
        world.objects().cachePolicy(namespace, "catalog", "{name: redis, namespace: shop}", namespace + ":", entries);
        world.condition(namespace, "catalog", "Accepted", "Accepted");
    }

    private OptionalLong workloads() {
        RedisCluster cluster = world.client()
                .resources(RedisCluster.class)
                .inNamespace("shop")
                .withName("redis")
                .get();
        return new WatchedStatefulPolicies(world.watch()).workloadsNeedingAllKeys(cluster);
    }
}
