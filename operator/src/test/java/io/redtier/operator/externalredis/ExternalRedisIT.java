package io.redtier.operator.externalredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.WorkloadLogins;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.rediscluster.tls.GivenCertificates;
import io.redtier.operator.status.Conditions;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Policies on a Redis that the test has started, from kubectl apply to the end. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class ExternalRedisIT {

    private static final String LOGIN = "password: " + ForeignServers.PASSWORD;

    @TempDir
    Path directory;

    EmbeddedCluster kubernetes;
    private ForeignServers servers;

    @BeforeEach
    void begin() {
        servers = new ForeignServers(directory);
    }

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        servers.close();
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void aLimitIsInForceAndLeavesNothingBehind() throws IOException {
        RedisProcess redis = servers.redis();
        try (Jedis jedis = redis.connect()) {
            jedis.aclSetUser("somebody", "on", "nopass");
            jedis.set("data", "of others");
        }
        LimitedApp app = start(
                "external-own",
                Map.of("login", LOGIN),
                "mode: Standalone, endpoints: [{host: %s}], auth: {secretRef: {name: login}}",
                redis.host());
        assertThat(app.document()
                        .clusters()
                        .get("external-own/externalredis.legacy")
                        .endpoints())
                .containsExactly(redis.host() + ":6379");
        String user = app.binding().get("username");
        String password = app.binding().get("password");
        assertThat(user).startsWith("redtier-app.external-own.deployment.catalog.x");
        assertThat(app.status().getWorkloadLogins()).isEqualTo(WorkloadLogins.Own);
        app.assertEnforced(directory);
        assertThat(users(redis)).containsExactlyInAnyOrder("default", "somebody", user);
        eventually("the status counts the key that belongs to no policy").untilAsserted(() -> assertThat(
                        app.status().getUsage())
                .isNotNull()
                .satisfies(usage -> assertThat(usage.getUnowned().getKeys()).isEqualTo(1))
                .satisfies(
                        usage -> assertThat(usage.getUnowned().getMemoryBytes()).isPositive()));

        app.client()
                .resources(RateLimitPolicy.class)
                .inNamespace(app.namespace())
                .delete();
        eventually("the user goes with the last policy")
                .untilAsserted(() -> assertThat(users(redis)).containsExactlyInAnyOrder("default", "somebody"));
        eventually("the binding Secret is deleted")
                .untilAsserted(() -> assertThat(app.binding()).isEmpty());

        app.limit();
        eventually("the password is new")
                .untilAsserted(() ->
                        assertThat(app.binding().get("password")).isNotNull().isNotEqualTo(password));
        eventually("it comes back with the next one")
                .untilAsserted(() -> assertThat(users(redis)).hasSize(3));
        app.client().resources(ExternalRedis.class).inNamespace(app.namespace()).delete();
        eventually("and goes with the ExternalRedis")
                .untilAsserted(() -> assertThat(users(redis)).containsExactlyInAnyOrder("default", "somebody"));
        try (Jedis jedis = redis.connect()) {
            assertThat(jedis.get("data")).isEqualTo("of others");
        }
    }

    @Test
    @Slow
    void allHaveTheGivenLoginWhereTheServerTakesNoUsers() throws IOException {
        RedisProcess redis = servers.redis();
        try (Jedis jedis = redis.connect()) {
            // As on ElastiCache.
            jedis.aclSetUser("app", "on", ">a p/p", "~*", "&*", "+@all", "-acl", "-config", "-memory");
        }
        LimitedApp app = start(
                "external-shared",
                Map.of("login", "username: app, password: a p/p"),
                "mode: Standalone, endpoints: [{host: %s}], auth: {secretRef: {name: login}}",
                redis.host());

        assertThat(app.binding())
                .containsEntry("username", "app")
                .containsEntry("password", "a p/p")
                .containsEntry("uri", "redis://app:a%20p%2Fp@" + redis.host() + ":6379");
        assertThat(Conditions.find(app.status().getConditions(), "WorkloadsIsolated"))
                .map(Condition::getReason)
                .contains("SharedLogin");
        app.assertEnforced(directory);
        assertThat(users(redis)).containsExactlyInAnyOrder("default", "app");
    }

    @Test
    @Slow
    void underSentinelsAlsoAfterAFailover() throws IOException {
        RedisProcess primary = servers.redis("--masterauth", ForeignServers.PASSWORD);
        RedisProcess replica = servers.replicaOf(primary);
        String sentinel = servers.sentinel(primary);
        LimitedApp app = start(
                "external-sentinel",
                Map.of("login", LOGIN, "sentinels", "password: " + ForeignServers.SENTINEL_PASSWORD),
                "mode: Sentinel, endpoints: [{host: %s}], auth: {secretRef: {name: login}},"
                        + " sentinel: {primaryName: mymaster, secretRef: {name: sentinels}}",
                sentinel);
        assertThat(app.binding())
                .containsEntry("host", primary.host())
                .containsEntry("sentinel-password", ForeignServers.SENTINEL_PASSWORD);

        servers.awaitKnown(sentinel, replica);
        primary.close();

        eventually("the replica is the primary now")
                .untilAsserted(() -> assertThat(app.status().getNodes())
                        .contains(new ExternalNodeStatus(replica.host() + ":6379", NodeRole.Primary)));
        eventually("and the binding says so")
                .untilAsserted(() -> assertThat(app.binding()).containsEntry("host", replica.host()));
        app.assertEnforced(directory);
    }

    @Test
    @Slow
    void onARedisCluster() throws IOException {
        List<RedisProcess> nodes = servers.cluster();
        LimitedApp app = start(
                "external-cluster",
                Map.of("login", LOGIN),
                "mode: Cluster, endpoints: [{host: %s}], auth: {secretRef: {name: login}}",
                nodes.get(0).host());

        app.assertEnforced(directory);
        assertThat(nodes).allSatisfy(node -> assertThat(users(node))
                .containsExactlyInAnyOrder("default", app.binding().get("username")));
    }

    @Test
    @Slow
    void byTlsWithACertificateOfTheClient() throws IOException {
        RedisProcess redis = servers.redis();
        GivenCertificates given = servers.encrypt(redis);
        LimitedApp app = start(
                "external-tls",
                Map.of(
                        "login",
                        LOGIN,
                        "certificates",
                        "ca.crt: \"%s\", tls.crt: \"%s\", tls.key: \"%s\""
                                .formatted(
                                        given.authority().replace("\n", "\\n"),
                                        given.server().certificate().replace("\n", "\\n"),
                                        given.server().key().replace("\n", "\\n"))),
                "mode: Standalone, endpoints: [{host: %s, port: 6380}], auth: {secretRef: {name: login}},"
                        + " tls: {secretRef: {name: certificates}}",
                redis.host());

        assertThat(app.binding()).containsEntry("tls", "true").containsKeys("ca.crt", "tls.crt", "tls.key");
        app.assertEnforced(directory);
    }

    private LimitedApp start(String namespace, Map<String, String> secrets, String spec, String host) {
        return LimitedApp.start(kubernetes.client(), namespace, secrets, spec.formatted(host));
    }

    private static List<String> users(RedisProcess redis) {
        try (Jedis jedis = redis.connect()) {
            return jedis.aclUsers();
        }
    }
}
