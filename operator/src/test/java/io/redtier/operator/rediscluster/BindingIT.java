package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.testredis.Slow;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisException;

/** Whose login the binding Secret of a RedisCluster holds through its life, and where passwords come from. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class BindingIT {

    private static final String SPEC = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aNewRedisClusterHasAUserForAppsWhoKeepsHisPlaceWhenTheAdministratorIsWanted() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "bound", SPEC)) {
            shop.awaitCondition("BindingRestricted", "True", "Client");
            shop.awaitHealthy();
            Map<String, String> client = shop.binding();
            assertMayUseDataOnly(shop, client);

            shop.apply(SPEC + "auth: {bindingUser: Administrator}\n");
            shop.awaitCondition("BindingRestricted", "False", "Administrator");
            assertThat(shop.binding()).containsEntry("username", "default");
            try (Jedis administrator = logIn(shop, shop.binding())) {
                assertThat(administrator.configGet("maxmemory")).isNotEmpty();
            }
            assertMayUseDataOnly(shop, client);
        }
    }

    @Test
    void oneOfAnEarlierOperatorKeepsTheAdministratorAndSaysWhichLineChangesThat() {
        try (ClusterUnderTest shop =
                new ClusterUnderTest(kubernetes, "formerly-bound", SPEC + "auth: {bindingUser: Administrator}\n")) {
            shop.awaitHealthy();
            Map<String, String> before = shop.binding();
            shop.apply(SPEC);
            eventually("an earlier operator has led")
                    // The one that leads writes the status at the same time.
                    .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                    .untilAsserted(() -> forget(shop, "BindingRestricted"));

            shop.awaitCondition("BindingRestricted", "False", "BindingUnrestricted");
            assertThat(shop.condition("BindingRestricted").get().getMessage())
                    .contains("spec.auth.bindingUser to Client");
            shop.awaitEvents("BindingUnrestricted");
            assertThat(shop.binding()).isEqualTo(before);

            shop.apply(SPEC + "auth: {bindingUser: Client}\n");
            shop.awaitCondition("BindingRestricted", "True", "Client");
            assertMayUseDataOnly(shop, shop.binding());
            logIn(shop, before).close(); // who has it still gets in
        }
    }

    @Test
    @Slow
    void aPasswordIsTakenOutOfASecretThatAllowsItOrThatAnEarlierOperatorTook() {
        String users = "auth: {users: [{name: reports, passwordSecretRef: {name: reports}, commands: [\"+get\"]}]}\n";
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "consent", SPEC)) {
            shop.awaitHealthy();
            label(shop, "{}");
            shop.apply(SPEC + users);
            shop.awaitCondition("UsersApplied", "False", "SecretNotAllowed");
            assertThat(shop.condition("UsersApplied").get().getMessage())
                    .contains("kubectl label secret reports -n consent redtier.io/use=allowed");

            eventually("an operator that never asked has led")
                    // The one that leads writes the status at the same time.
                    .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                    .untilAsserted(() -> {
                        if (shop.status().getUnlabelledPasswords() == null) {
                            forget(shop, "PasswordSecretsAllowed");
                        }
                        assertThat(shop.status().getUnlabelledPasswords()).containsExactly("reports/password");
                    });
            shop.awaitCondition("UsersApplied", "True", "Applied");
            shop.awaitCondition("PasswordSecretsAllowed", "False", "SecretNotAllowed");

            label(shop, "{redtier.io/use: allowed}");
            shop.awaitCondition("PasswordSecretsAllowed", "True", "Allowed");
            assertThat(shop.status().getUnlabelledPasswords()).isNull();
        }
    }

    private static void label(ClusterUnderTest shop, String labels) {
        shop.client().resource("""
                        apiVersion: v1
                        kind: Secret
                        metadata: {name: reports, namespace: %s, labels: %s}
                        stringData: {password: open sesame}
                        """.formatted(shop.namespace(), labels)).serverSideApply();
    }

    /** Leaves the status as an earlier operator does, which knows no such condition. */
    private static void forget(ClusterUnderTest shop, String type) {
        shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop")
                .editStatus(cluster -> {
                    cluster.getStatus()
                            .setConditions(cluster.getStatus().getConditions().stream()
                                    .filter(condition -> !condition.getType().equals(type))
                                    .toList());
                    return cluster;
                });
    }

    private static void assertMayUseDataOnly(ClusterUnderTest shop, Map<String, String> binding) {
        assertThat(URI.create(binding.get("uri")).getUserInfo())
                .isEqualTo(binding.get("username") + ":" + binding.get("password"));
        try (Jedis client = logIn(shop, binding)) {
            assertThat(client.set("some", "value")).isEqualTo("OK");
            assertThat(client.info("server")).contains("redis_version");
            assertThatThrownBy(() -> client.configGet("*")).isInstanceOf(JedisAccessControlException.class);
            assertThatThrownBy(client::aclList).isInstanceOf(JedisAccessControlException.class);
        }
    }

    /** Retries the connection too: a Service starts to route only after its pod, and so the RedisCluster, is ready. */
    private static Jedis logIn(ClusterUnderTest shop, Map<String, String> binding) {
        HostAndPort service = new HostAndPort(shop.address("shop"), 6379);
        JedisClientConfig credentials = shop.configuration()
                .user(binding.get("username"))
                .password(binding.get("password"))
                .build();
        return eventually("the Service accepts the user " + binding.get("username"))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> new Jedis(service, credentials), jedis -> "PONG".equals(jedis.ping()));
    }
}
