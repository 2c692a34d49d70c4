package io.redtier.operator.policy.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.testredis.NeedsLinux;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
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
    void aLockCountsWhileItsDocumentIsBeingPublished() {
        world.lose("configmaps");

        apply("shop", "redis", LOCKS);

        world.eventually(
                "the workload counts", () -> assertThat(workloads()).hasValue(List.of("Deployment shop/catalog")));
        assertThat(world.document("shop")).isNull();
    }

    @Test
    void theEarlierLockOfARejectedPolicyCountsBeforeTheInformerHasItsConfigMap() {
        world.restartOperatorWithout("configmaps");
        accept("shop", LOCKS);

        apply("shop", "missing", CACHES);

        world.condition("shop", "catalog", "Accepted", "ClusterNotFound");
        assertThat(workloads()).hasValue(List.of("Deployment shop/catalog"));
    }

    @Test
    void aRejectedLockCountsAlthoughItHasNeverBeenInEffect() {
        world.objects().namespace("leftover", "");

        apply("leftover", "redis", LOCKS);

        world.condition("leftover", "catalog", "Accepted", "TargetNotFound");
        assertThat(world.document("leftover")).isNull();
        assertThat(workloads()).hasValue(List.of("Deployment leftover/catalog"));
    }

    @Test
    void aPolicyDoesNotCountIfTheRedisClusterDeniesItsNamespace() {
        world.objects().redisCluster("shop", "private", "noeviction", "");

        apply("guest", "private", LOCKS);

        world.condition("guest", "catalog", "Accepted", "NotAllowed");
        world.eventually("no workload counts", () -> assertThat(workloads(cluster("private")))
                .hasValue(List.of()));
    }

    @Test
    void theWorkloadsAreUnknownWhilePoliciesAreCheckedAgainstAnEarlierSpec() {
        accept("shop", CACHES);
        RedisCluster edited = cluster("redis");
        edited.getMetadata().setGeneration(edited.getMetadata().getGeneration() + 1);

        assertThat(workloads(edited)).isEmpty();
    }

    @Test
    void aLockCountsThroughARestartUntilItsPolicyIsDeleted() {
        accept("shop", CACHES);
        assertThat(workloads()).hasValue(List.of());
        accept("guest", LOCKS);

        world.restartOperator();
        assertThat(workloads()).hasValue(List.of("Deployment guest/catalog"));

        world.client().resources(CachePolicy.class).inNamespace("guest").delete();
        world.eventually("no workload counts", () -> assertThat(workloads()).hasValue(List.of()));
    }

    @Test
    void theWorkloadsAreUnknownWhileTheNamespaceOfOneIsInaccessible() {
        accept("guest", LOCKS);

        world.restartOperator(List.of("shop", "guest"), List.of("shop"));

        assertThat(workloads()).isEmpty();
    }

    private void accept(String namespace, String entries) {
        apply(namespace, "redis", entries);
        world.condition(namespace, "catalog", "Accepted", "Accepted");
    }

    private void apply(String namespace, String cluster, String entries) {
        String reference = "{name: %s, namespace: shop}".formatted(cluster);
        world.objects().cachePolicy(namespace, "catalog", reference, namespace + ":", entries);
    }

    private RedisCluster cluster(String name) {
        return world.client()
                .resources(RedisCluster.class)
                .inNamespace("shop")
                .withName(name)
                .get();
    }

    private Optional<List<String>> workloads() {
        return workloads(cluster("redis"));
    }

    private Optional<List<String>> workloads(RedisCluster cluster) {
        return new WatchedStatefulPolicies(world.watch()).workloadsNeedingAllKeys(cluster);
    }
}
