package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** All passwords of a RedisCluster are replaced while clients write, and its parts go on knowing each other. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PasswordRotationIT {

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aRotationWaitsUntilItsPasswordsCanBeStored() {
        String spec = "mode: Standalone\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "rotation-blocked", spec)) {
            shop.awaitHealthy();
            var auth = shop.client().secrets().inNamespace(shop.namespace()).withName("shop-auth");
            Map<String, String> before = auth.get().getData();
            for (String missing : List.of("first-account", "second-account")) {
                shop.apply(spec + "podTemplate: {spec: {serviceAccountName: " + missing + "}}");
                eventually("the spec is blocked")
                        .until(
                                () -> shop.condition("ConfigurationApplied")
                                        .orElseThrow()
                                        .getMessage(),
                                message -> message.contains(missing));
                shop.annotate("redtier.io/rotate-passwords", "leak");
            }
            assertThat(auth.get().getData()).isEqualTo(before);

            shop.apply(spec);

            shop.awaitEvents("PasswordsRotated");
        }
    }

    @Test
    void aSecretThatCannotBeUpdatedIsReported() {
        String spec = "mode: Standalone\nversion: \"7.0\"\nmemory: {maxMemory: 64Mi}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "rotation-immutable", spec)) {
            shop.awaitHealthy();
            shop.client()
                    .secrets()
                    .inNamespace(shop.namespace())
                    .withName("shop-auth")
                    .edit(secret -> secret.edit().withImmutable(true).build());

            shop.annotate("redtier.io/rotate-passwords", "now");

            shop.awaitCondition("ConfigurationApplied", "False", "ApplyFailed");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("cannot update the Secret shop-auth");
            shop.write(1, 0);
        }
    }

    @Test
    @Slow
    void newPasswordsWorkBesideThePreviousOnesAndAFailoverIsPossible() {
        String spec = """
                mode: Sentinel
                version: "7.0"
                replicas: 1
                sentinel: {downAfter: 5s, failoverTimeout: 5s}
                memory: {maxMemory: 64Mi, policy: noeviction}
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "rotated", spec)) {
            shop.awaitHealthy();
            Map<String, String> before = shop.binding();
            String administrator = shop.administratorPassword();
            try (WritingApp writer = WritingApp.startFollowingBinding(shop, false)) {
                shop.annotate("redtier.io/rotate-passwords", "2026-12");
                eventually("all passwords are new")
                        .until(() -> !shop.binding().get("password").equals(before.get("password"))
                                && !shop.administratorPassword().equals(administrator)
                                && shop.status().getBinding().getPasswordRotatedAt() != null);
                shop.awaitEvents("PasswordsRotated");
                shop.awaitCondition("UsersApplied", "True", "Applied");
                assertLogsIn(shop, before);
                assertLogsIn(shop, shop.binding());

                String killed = shop.status().getCurrentPrimary();
                shop.kill(killed);
                eventually("sentinels promote a replica").until(() -> shop.role(killed), Labels.REPLICA::equals);
                shop.awaitHealthy();
                writer.awaitProgress();
            }
            assertThat(shop.binding().get("password")).isNotEqualTo(before.get("password"));
        }
    }

    @Test
    @Slow
    void soAreTheKeysByWhichNodesOfAShardCopyEachOther() {
        String spec = """
                mode: Cluster
                version: "7.0"
                shards: 3
                replicas: 1
                memory: {maxMemory: 64Mi}
                """;
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "rotated-keys", spec)) {
            shop.awaitHealthy();
            Set<String> before = shardKeys(shop);
            assertThat(before).hasSize(3);

            shop.annotate("redtier.io/rotate-passwords", "2026-12");

            eventually("each shard has a new key")
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .untilAsserted(() -> assertThat(shardKeys(shop)).hasSize(3).doesNotContainAnyElementsOf(before));
            shop.awaitHealthy();
        }
    }

    private static Set<String> shardKeys(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .map(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        return jedis.configGet("masterauth").get("masterauth");
                    }
                })
                .collect(Collectors.toSet());
    }

    private static void assertLogsIn(ClusterUnderTest shop, Map<String, String> binding) {
        shop.status().getNodes().forEach(node -> {
            try (Jedis jedis = new Jedis(new HostAndPort(node.getIp(), 6379), new TlsClient(binding).withoutTls())) {
                assertThat(jedis.ping()).as(node.getPod()).isEqualTo("PONG");
            }
        });
    }
}
