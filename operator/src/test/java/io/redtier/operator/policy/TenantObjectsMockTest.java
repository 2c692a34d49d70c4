package io.redtier.operator.policy;

import static io.redtier.operator.policy.SharedRedis.mayRead;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.compiler.rules.Generations;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** What a tenant writes into the ConfigMaps and Secrets of its namespace grants nothing. */
@ExtendWith(PolicyWorldExtension.class)
class TenantObjectsMockTest {

    private final PolicyWorld world;

    TenantObjectsMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void aConfigMapCausesNoWriteToARedisThatDoesNotAllowItsNamespace() {
        world.objects().shop("dedicated");

        withdrawDocumentThatNames("dedicated", "outsider");

        assertThat(world.inRedis("outsider")).isNull();
    }

    @Test
    void aWithdrawalCopiesNoTextFromTheConfigMap() {
        SharedRedis.create(world, "open", ClusterKind.RedisCluster);

        withdrawDocumentThatNames("open", "insider");

        assertThat(world.inRedis("insider").clusters().get("open/redis").endpoints())
                .containsExactly("redis.open.svc:6379");
    }

    private void withdrawDocumentThatNames(String owner, String tenant) {
        world.objects().namespace(tenant, "");
        world.restartOperator(() -> writeDocument("""
                {"schemaVersion": 1, "generation": 1,
                 "workload": {"namespace": "%s", "kind": "Deployment", "name": "catalog"},
                 "clusters": {"%s/redis": {"mode": "Standalone", "endpoints": ["127.0.0.1:1"]}}}
                """.formatted(tenant, owner)));
        world.eventually("the ConfigMap is deleted", () -> assertThat(world.configMap(tenant))
                .isNull());
    }

    private void writeDocument(String json) {
        world.client()
                .resource(PublishedObjects.configMap(
                        PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)), List.of()))
                .create();
    }

    @Test
    void aConfigMapGivesNoAccessToTheCountersOfAnotherNamespace() {
        SharedRedis.create(world, "counted", ClusterKind.RedisCluster);
        world.objects().deployment("counted", "catalog");
        world.objects().limitPolicy("counted", "quota", 5);
        String genuine = Generations.json(world.published("counted"));
        world.objects().namespace("prober", "");

        world.restartOperator(() -> {
            writeDocument(genuine.replace("\"counted\"", "\"prober\"").replace("counted/quota", "prober/quota"));
            world.objects().limitPolicy("prober", "quota", 5);
            world.edit(
                    probe(),
                    policy -> policy.getMetadata().getAnnotations().put("redtier.io/quota", "show/1/quota//alice"));
        });

        world.condition(RateLimitPolicy.class, "prober", "quota", "Accepted", "ClusterNotFound");
        assertThat(probe().get().getStatus().getSubjectUsage().getError()).contains("is not in effect");
    }

    private Resource<RateLimitPolicy> probe() {
        return world.client()
                .resources(RateLimitPolicy.class)
                .inNamespace("prober")
                .withName("quota");
    }

    @Test
    void anImmutableConfigMapKeepsNeitherTheUserNorThePrefixOfARemovedNamespace() {
        SharedRedis shared = SharedRedis.create(world, "frozen", ClusterKind.RedisCluster, "frozen-a");
        world.objects().deployment("frozen", "catalog");
        shared.obtain("frozen-a", "frozen:");
        // A policy on another Redis keeps the document in use.
        world.objects().redisClusterWithoutSecret("frozen-a", "redis", "noeviction", "");
        freezeDocument("frozen-a");
        world.objects().limitPolicy("frozen-a", "own", 5);
        world.condition(RateLimitPolicy.class, "frozen-a", "own", "Enforced", "PublishRefused");

        shared.setAccess("allowedNamespaces: {from: Same}");

        world.eventually(
                "the user is removed",
                () -> assertThat(shared.userSecret("frozen-a").get()).isNull());
        assertThat(mayRead(world.redis(), "frozen-a", "frozen:")).isFalse();
        shared.obtain("frozen", "frozen:");
    }

    @Test
    void aRequestReachesNoKeyThatOnlyAnOutdatedDocumentNames() {
        SharedRedis shared = SharedRedis.create(world, "stale", ClusterKind.RedisCluster, "stale-a");
        shared.obtain("stale-a", "lost:");
        freezeDocument("stale-a");
        shared.claim("stale-a", "stale-a:");
        world.condition("stale-a", "catalog", "Enforced", "PublishRefused");

        world.restartOperator(() -> {
            shared.setAccess("allowedNamespaces: {from: All}\nallowedKeyPrefixes: [{prefix: '{namespace}:'}]");
            world.edit(
                    world.client()
                            .resources(CachePolicy.class)
                            .inNamespace("stale-a")
                            .withName("catalog"),
                    policy -> policy.getMetadata().getAnnotations().put("redtier.io/empty", "1"));
        });

        assertThat(world.condition("stale-a", "catalog", "CachesNotEmptied", "ClusterNotReady"))
                .contains("may not use the key prefix");
        try (Jedis admin = world.redis().connect()) {
            assertThat(admin.keys("lost:*")).isEmpty();
        }
    }

    private void freezeDocument(String tenant) {
        world.edit(
                world.client().configMaps().inNamespace(tenant).withName("deployment-catalog-redtier"),
                map -> map.setImmutable(true));
    }

    @Test
    void aUserSecretThatNamesAnotherNamespacesWorkloadDoesNotBlockIt() {
        SharedRedis.create(world, "meddler", ClusterKind.RedisCluster);
        world.objects().shop("named");
        Workload workload = new Workload("named", "Deployment", "catalog");
        Secret secret = UserSecret.of(
                world.client()
                        .resources(RedisCluster.class)
                        .inNamespace("meddler")
                        .withName("redis")
                        .get(),
                workload,
                AclUser.withPassword(WorkloadUser.name(workload), "any", List.of("+get", "")));
        secret.setImmutable(true);
        world.restartOperator(() -> world.client().resource(secret).create());

        world.objects().limitPolicy("named", "own", 5);

        world.condition(RateLimitPolicy.class, "named", "own", "Enforced", "NotReported");
    }
}
