package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.rediscluster.BindingStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.document.PrefixEntry;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** A CachePolicy with only a key prefix gives credentials to an app that sends no reports. */
@ExtendWith(PolicyWorldExtension.class)
class PrefixOnlyPolicyMockTest {

    private static final String REDIS = "{name: redis}";
    private static final String CACHE = "caches: {products: {ttl: 1h}}";

    private final PolicyWorld world;
    private final PolicyObjects objects;

    PrefixOnlyPolicyMockTest(PolicyWorld world) {
        this.world = world;
        this.objects = world.objects();
    }

    @Test
    void isHealthyOnceRedisHasAUserForOnlyItsPrefix() {
        String namespace = "prefix-healthy";
        try (Jedis jedis = world.redis().connect()) {
            jedis.set("healthy:bob", "1 item");
        }
        objects.namespace(namespace, "");
        objects.redisClusterWithoutSecret(namespace, "redis", "noeviction", "");
        objects.deployment(namespace, "catalog");
        objects.cachePolicy(namespace, "carts", REDIS, "healthy:", "");
        world.condition(namespace, "carts", "Enforced", "ClusterNotReady");

        objects.secret(namespace, "redis");

        assertThat(world.condition(namespace, "carts", "Enforced", "CredentialsReady"))
                .contains("healthy:", "Secret deployment-catalog-redtier-binding");
        WorkloadSecrets secrets = new WorkloadSecrets(world, namespace);
        assertRestricted(secrets, secrets.binding("password"));
        var policy = world.client()
                .resources(CachePolicy.class)
                .inNamespace(namespace)
                .withName("carts");
        assertThat(policy.get().getStatus().getInstances()).isNull();
        assertThat(policy.get().getStatus().getConditions())
                .noneMatch(condition -> condition.getMessage().contains("warning"))
                .extracting(Condition::getType)
                .containsExactlyInAnyOrder("Accepted", "Enforced");
        world.eventually("no alert has a cause", () -> assertThat(world.metrics()
                        .find("redtier.policy.problem")
                        .tag("namespace", namespace)
                        .gauges())
                .isEmpty());
        world.eventually(
                "the status counts the keys",
                () -> assertThat(policy.get().getStatus().getUsage()).hasSize(1));

        policy.delete();

        world.eventually(
                "the user is removed", () -> assertThat(secrets.ofUser()).isNull());
    }

    @Test
    void keepsItsPrefixAndCredentialsThroughARejectedEditAndARestart() {
        String namespace = "prefix-kept";
        WorkloadSecrets secrets = start(namespace);
        var binding = secrets.ofBinding().getData();
        objects.cachePolicy(namespace, "carts", "{name: missing}", "elsewhere:", "");
        world.condition(namespace, "carts", "Accepted", "ClusterNotFound");

        world.restartOperator(() -> {
            objects.deployment(namespace, "rival");
            objects.cachePolicy(new Workload(namespace, "Deployment", "rival"), "rival", REDIS, "prefix-kept:a:", "");
            objects.cachePolicy(namespace, "caches", REDIS, "prefix-kept-caches:", CACHE);
        });

        world.condition(namespace, "rival", "Accepted", "Conflicted");
        world.condition(namespace, "caches", "Enforced", "NotReported");
        assertThat(world.published(namespace).prefixes())
                .containsEntry("prefix-kept/carts", new PrefixEntry("prefix-kept/redis", "prefix-kept:"));
        assertThat(secrets.ofBinding().getData()).isEqualTo(binding);
        assertRestricted(secrets, secrets.binding("password"));
    }

    @Test
    void laterPoliciesOfTheWorkloadDoNotRedirectItsClient() {
        String namespace = "prefix-beside";
        WorkloadSecrets secrets = start(namespace);
        var binding = secrets.ofBinding().getData();
        objects.redisCluster(namespace, "another", "noeviction", "");

        objects.cachePolicy(namespace, "caches", "{name: another}", "beside-caches:", CACHE);
        objects.cachePolicy(namespace, "second", "{name: another}", "beside-second:", "caches: {}");
        objects.cachePolicy(namespace, "third", REDIS, "beside-third:", "");

        world.condition(namespace, "caches", "Enforced", "NotReported");
        world.condition(namespace, "second", "Enforced", "CredentialsReady");
        world.condition(namespace, "third", "Enforced", "CredentialsReady");
        assertThat(secrets.ofBinding().getData()).containsAllEntriesOf(binding);
        assertThat(secrets.binding("prefix-beside.another.key-prefix")).isEqualTo("beside-second:");
    }

    @Test
    void aRotationReplacesThePasswordAfterTheOverlap() {
        WorkloadSecrets secrets = start("prefix-rotated");
        String previous = secrets.binding("password");
        rotate("prefix-rotated");

        world.eventually(
                "the previous password expires", () -> assertThatThrownBy(() -> assertRestricted(secrets, previous))
                        .hasMessageContaining("WRONGPASS"));
        world.eventually("the new password works", () -> assertRestricted(secrets, secrets.binding("password")));
        assertThat(secrets.binding("url")).contains(secrets.binding("password"));
    }

    @Test
    void warnsOfARedisWithoutUsers() {
        String namespace = "prefix-open";
        objects.namespace(namespace, "");
        objects.deployment(namespace, "catalog");
        objects.apply(RedisCluster.class, """
                metadata: {namespace: prefix-open, name: redis}
                spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi}, auth: {enabled: false}}
                """);
        objects.primary(namespace, "redis", world.redis().host());

        objects.cachePolicy(namespace, "carts", REDIS, "open:", "");

        world.eventually("the warning", () -> assertThat(world.condition(namespace, "carts", "Accepted", "Accepted"))
                .contains("has no user per workload"));
    }

    @Test
    void anOutdatedBindingDoesNotUndoARotationAfterARestart() {
        WorkloadSecrets secrets = start("prefix-outdated");
        String leaked = secrets.binding("password");
        Map<String, String> outdated = secrets.ofBinding().getData();
        rotate("prefix-outdated");
        world.eventually(
                "the rotation", () -> assertThat(secrets.binding("password")).isNotEqualTo(leaked));

        world.restartOperator(
                () -> world.edit(world.client().resource(secrets.ofBinding()), binding -> binding.setData(outdated)));

        world.eventually("another password", () -> assertThat(secrets.binding("password"))
                .isNotEqualTo(leaked));
        world.eventually("it works", () -> assertRestricted(secrets, secrets.binding("password")));
        assertThatThrownBy(() -> assertRestricted(secrets, leaked)).hasMessageContaining("WRONGPASS");
    }

    @Test
    void aUserThatAwaitsItsRemovalRemembersTheLastRotation() throws Exception {
        WorkloadSecrets secrets = start("prefix-leaving");
        String first = secrets.binding("password");
        rotate("prefix-leaving");
        world.eventually(
                "the rotation", () -> assertThat(secrets.binding("password")).isNotEqualTo(first));
        CompletableFuture<Secret> leaving = new CompletableFuture<>();

        try (var informer = world.client().resource(secrets.ofUser()).runnableInformer(0)) {
            // An indexer sees every version, however soon the user is removed.
            informer.addIndexers(Map.of("leaving", secret -> {
                        UserSecret.leave(secret).ifPresent(removal -> leaving.complete(secret));
                        return List.of();
                    }))
                    .run();
            world.client()
                    .resources(CachePolicy.class)
                    .inNamespace("prefix-leaving")
                    .withName("carts")
                    .delete();

            assertThat(leaving.get(LIMIT.toSeconds(), TimeUnit.SECONDS)
                            .getMetadata()
                            .getAnnotations())
                    .containsKey("redtier.io/password-rotated-at");
        }
    }

    private void rotate(String namespace) {
        BindingStatus rotated = new BindingStatus();
        rotated.setName("redis-binding");
        rotated.setPasswordRotatedAt(Instant.now().minus(Duration.ofHours(2)).toString());

        world.client()
                .resources(RedisCluster.class)
                .inNamespace(namespace)
                .withName("redis")
                .editStatus(cluster -> {
                    cluster.getStatus().setBinding(rotated);
                    return cluster;
                });
    }

    private WorkloadSecrets start(String namespace) {
        objects.shop(namespace);
        objects.cachePolicy(namespace, "carts", REDIS, namespace + ":", "");
        world.condition(namespace, "carts", "Enforced", "CredentialsReady");
        return new WorkloadSecrets(world, namespace);
    }

    private void assertRestricted(WorkloadSecrets secrets, String password) {
        try (Jedis jedis = world.redis().connect()) {
            jedis.auth(secrets.binding("username"), password);
            assertThat(jedis.info()).as("the ready check of clients").contains("loading:0");
            assertThat(jedis.set(secrets.binding("key-prefix") + "ann", "3 items"))
                    .isEqualTo("OK");
            assertThatThrownBy(() -> jedis.get("orders:ann")).hasMessageContaining("NOPERM");
        }
    }
}
