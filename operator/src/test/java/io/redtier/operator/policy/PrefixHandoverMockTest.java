package io.redtier.operator.policy;

import static io.redtier.operator.policy.SharedRedis.mayRead;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.crds.ClusterKind;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** A key prefix changes owner. The grace period is an hour here, so no permission expires during a test. */
@ExtendWith(PolicyWorldExtension.class)
class PrefixHandoverMockTest {

    private static final String DEADLINES = "redtier.io/prefix-deadlines";

    private final PolicyWorld world;

    PrefixHandoverMockTest(PolicyWorld world) {
        this.world = world;
    }

    @BeforeAll
    static void useALongGracePeriod(PolicyWorld world) {
        world.restartOperator("redtier.policy.move-grace", "1h");
    }

    @AfterEach
    void theChartGrantsAllRequests() {
        world.assertRightsSuffice();
    }

    @Test
    void thePreviousOwnerLosesThePrefixBeforeTheNextGetsIt() {
        SharedRedis shared = SharedRedis.create(world, "next", ClusterKind.RedisCluster, "next-a", "next-b");
        shared.obtain("next-a", "orders:");
        WorkloadSecrets secrets = new WorkloadSecrets(world, "next-a");
        try (Jedis previous = new Jedis(world.redis().host(), 6379, 60_000);
                Jedis admin = world.redis().connect()) {
            previous.auth(secrets.binding("username"), secrets.binding("password"));
            CompletableFuture<List<String>> blocked = CompletableFuture.supplyAsync(
                            () -> previous.blpop(0, "orders:eu:jobs"),
                            Thread.ofPlatform().daemon()::start)
                    .exceptionally(denied -> null);
            world.eventually("the client is blocked", () -> assertThat(admin.clientList())
                    .contains("cmd=blpop"));
            shared.obtain("next-a", "other:");
            assertThat(mayRead(world.redis(), "next-a", "orders:eu:")).isTrue();

            shared.obtain("next-b", "orders:eu:");

            assertThat(mayRead(world.redis(), "next-a", "orders:eu:")).isFalse();
            admin.rpush("orders:eu:jobs", "private");
            assertThat(blocked.join()).isNull();
            assertThat(previous.set("other:1", "mine")).isEqualTo("OK");
        }
    }

    @Test
    void aUserThatStaysAfterAMoveToAnotherRedisLosesThePrefix(@TempDir Path directory) {
        SharedRedis shared = SharedRedis.create(world, "move", ClusterKind.RedisCluster, "move-a", "move-b");
        shared.obtain("move-a", "moved:");
        try (RedisProcess second = RedisProcess.withPassword(directory, PolicyWorld.PASSWORD)) {
            new PolicyObjects(world.client(), second.host(), PolicyWorld.PASSWORD)
                    .redisCluster("move-a", "redis", "noeviction", "");
            new SharedRedis(world, "move-a", ClusterKind.RedisCluster).claim("move-a", "moved:");

            shared.obtain("move-b", "moved:");

            assertThat(mayRead(world.redis(), "move-a", "moved:")).isFalse();
            assertThat(mayRead(second, "move-a", "moved:")).isTrue();
            assertThat(UserSecret.leave(shared.userSecret("move-a").get())).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource(ClusterKind.class)
    void theNextOwnerWaitsForEveryRedisNodeAlsoAfterARestart(ClusterKind kind, @TempDir Path directory) {
        String name = kind.name().toLowerCase(Locale.ROOT);
        String previous = name + "-a";
        String next = name + "-b";
        SharedRedis shared = SharedRedis.create(world, name, kind, previous, next);
        try (RedisProcess replica = RedisProcess.withPassword(directory, PolicyWorld.PASSWORD);
                Jedis admin = replica.connect()) {
            shared.setReplica(replica, true);
            shared.obtain(previous, "wait:");
            world.eventually("the replica has the user", () -> assertThat(mayRead(replica, previous, "wait:"))
                    .isTrue());
            admin.configSet("requirepass", "unknown to the operator");
            shared.setReplica(replica, false);
            shared.deletePolicy(previous);
            world.eventually("the user is removed", () -> assertThat(
                            Optional.ofNullable(shared.userSecret(previous).get())
                                    .flatMap(UserSecret::read))
                    .isEmpty());

            world.restartOperator(() -> {
                admin.aclLogReset();
                shared.claim(next, "wait:");
            });

            assertThat(world.condition(next, "catalog", "Accepted", "WaitingForRevocation"))
                    .doesNotContain(previous);
            world.eventually("the operator has tried the replica repeatedly", () -> assertThat(failedLogins(admin))
                    .isGreaterThan(2));
            assertThat(mayRead(world.redis(), next, "wait:")).isFalse();
            shared.obtain(next, "never-used:");

            admin.configSet("requirepass", PolicyWorld.PASSWORD);
            shared.obtain(next, "wait:");

            assertThat(mayRead(replica, previous, "wait:")).isFalse();
            assertThat(mayRead(world.redis(), previous, "wait:")).isFalse();
            assertThat(shared.userSecret(previous).get()).isNull();
        }
    }

    private static long failedLogins(Jedis admin) {
        List<?> entries = (List<?>) admin.sendCommand(Protocol.Command.ACL, "LOG");
        return entries.stream()
                .mapToLong(entry -> (Long) ((List<?>) entry).get(1))
                .sum();
    }

    @Test
    void aSecretWithoutDeadlinesGetsOneGracePeriodThatNothingRenews() {
        SharedRedis shared = SharedRedis.create(world, "grace", ClusterKind.RedisCluster, "grace-a");
        shared.obtain("grace-a", "first:");
        shared.obtain("grace-a", "second:");
        Resource<Secret> secret = shared.userSecret("grace-a");
        // The format of 1.2.0: both prefixes are in the rules, and neither has a deadline.
        world.restartOperator(() ->
                world.edit(secret, user -> user.getMetadata().getAnnotations().remove(DEADLINES)));
        world.eventually(
                "the deadline is stored", () -> assertThat(deadlines(secret)).startsWith("first: "));
        String stored = deadlines(secret);
        try (Jedis admin = world.redis().connect()) {
            // Unreadable reports keep the user after the deletion of its policy.
            admin.set(KeySchema.reportsKey(new Workload("grace-a", "Deployment", "catalog")), "not a hash");
        }

        shared.deletePolicy("grace-a");
        world.restartOperator();
        shared.obtain("grace-a", "second:");

        assertThat(deadlines(secret)).isEqualTo(stored);
        assertThat(mayRead(world.redis(), "grace-a", "first:")).isTrue();

        world.edit(secret, user -> user.getMetadata().getAnnotations().put(DEADLINES, "first: 2020-01-01T00:00:00Z"));

        world.eventually("the revocation is confirmed", () -> assertThat(deadlines(secret))
                .isNull());
        assertThat(mayRead(world.redis(), "grace-a", "first:")).isFalse();
    }

    private static String deadlines(Resource<Secret> secret) {
        return secret.get().getMetadata().getAnnotations().get(DEADLINES);
    }

    @Test
    void aNewRuleTakesAPrefixFromOneNamespaceAndGivesItToAnother() {
        SharedRedis shared = SharedRedis.create(world, "rule", ClusterKind.RedisCluster, "rule-a", "rule-b");
        shared.obtain("rule-a", "sessions:");

        shared.setAccess("""
                allowedNamespaces: {from: All}
                allowedKeyPrefixes: [{prefix: "{namespace}:"}, {prefix: "sessions:", namespaces: [rule-b]}]
                """);

        assertThat(world.condition("rule-a", "catalog", "Accepted", "NotAllowed"))
                .contains("spec.keyPrefix", "start it with \"rule-a:\"", "spec.access.allowedKeyPrefixes");
        shared.obtain("rule-a", "rule-a:app:");
        world.eventually("there is no grace period", () -> assertThat(mayRead(world.redis(), "rule-a", "sessions:"))
                .isFalse());
        shared.claim("rule-a", "sessions:");
        shared.obtain("rule-b", "sessions:");
    }
}
