package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisStatus;
import io.redtier.operator.connection.ConnectionDeniedException;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.leaderelection.Fence;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.operator.policy.Settings;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.status.Conditions;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** An ExternalRedis that leads to a real Redis without a password, which was started as the pods of a RedisCluster are. */
@ExtendWith(PolicyWorldExtension.class)
class ManagedServersMockTest {

    private static final String SELECTOR = "from: Selector, selector: {matchLabels: {tier: shared}}";

    private final PolicyWorld world;
    private final NodeConnector connector;

    @TempDir
    Path directory;

    private RedisProcess server;
    private Jedis redis;

    ManagedServersMockTest(PolicyWorld world) {
        this.world = world;
        Settings settings =
                Settings.with(Map.of("redtier.redis.connect-timeout", "10s", "redtier.redis.read-timeout", "10s"));
        this.connector = new NodeConnector(
                settings.operator(),
                Fence.open(),
                new ManagedServers(world.client(), new WatchedNamespaces(settings.operator())));
    }

    @AfterEach
    void stop() {
        redis.close();
        server.close();
    }

    @Test
    void theAccessRulesOfTheRedisClusterApplyAtAnyAddress() throws IOException {
        start(pod("managed-owner").getMetadata().getUid());
        create("kind: Namespace\nmetadata: {name: managed-guest, labels: {tier: shared}}");
        create("kind: Namespace\nmetadata: {name: managed-stranger}");

        assertThat(ready(external("managed-owner", ""))).isEqualTo("Reachable");
        assertThat(ready(external("managed-guest", ""))).isEqualTo("Reachable");
        assertThat(ready(external("managed-guest", SELECTOR))).isEqualTo("Reachable");
        assertThat(ready(external("managed-guest", "from: All"))).isEqualTo("NotAllowed");

        ExternalRedis existing = external("managed-stranger", "");
        existing.setStatus(observe(external("managed-owner", "")));
        ExternalRedisStatus status = observe(existing);
        assertThat(status.getNodes()).isNull();
        assertThat(Serialization.asJson(status))
                .contains("NotAllowed")
                .doesNotContain("marker", "managed-owner", "Redis 7");

        ClusterEndpoint outdated = new ClusterEndpoint(
                List.of(server.host() + ":6379"),
                List.of(),
                null,
                null,
                access(existing).transport(),
                true);
        assertThatThrownBy(
                        () -> new RedisDocuments(connector).startGeneration(outdated, "a:", "b", Duration.ofHours(1)))
                .as("a purge before the status has changed")
                .isInstanceOf(ConnectionDeniedException.class);
        assertThat(redis.dbSize()).isZero();
    }

    @Test
    void theOperatorDoesNotEvenConnectToAKnownAddress() throws IOException {
        start(UUID.randomUUID().toString());
        world.client().resource(pod("managed-address")).editStatus(pod -> pod.edit()
                .editOrNewStatus()
                .withPodIP(server.host())
                .endStatus()
                .build());
        redis.configResetStat();

        assertThat(ready(external("default", ""))).isEqualTo("NotAllowed");
        assertThat(redis.info("stats")).contains("total_connections_received:0");
    }

    @Test
    void aRedisClusterOfAnotherKubernetesClusterIsAnOrdinaryServer() throws IOException {
        start(UUID.randomUUID().toString());

        assertThat(ready(external("default", ""))).isEqualTo("Reachable");
    }

    private Pod pod(String namespace) {
        create("kind: Namespace\nmetadata: {name: " + namespace + "}");
        world.client().resource("""
                apiVersion: redtier.io/v1alpha1
                kind: RedisCluster
                metadata: {namespace: %s, name: marker}
                spec: {mode: Standalone, version: "7.0", memory: {maxMemory: 64Mi}, access: {allowedNamespaces: {%s}}}
                """.formatted(namespace, SELECTOR)).create();
        return (Pod) create("""
                kind: Pod
                metadata: {namespace: %s, name: marker-0, labels: {redtier.io/cluster: marker}}
                spec: {containers: [{name: redis, image: none}]}
                """.formatted(namespace));
    }

    private Object create(String yaml) {
        return world.client().resource("apiVersion: v1\n" + yaml).create();
    }

    private void start(String podUid) throws IOException {
        Path file = Files.createFile(directory.resolve(UUID.randomUUID() + "." + podUid + ".conf"));
        Path program =
                Files.writeString(directory.resolve("start"), "#!/bin/sh\nexec redis-server " + file + " \"$@\"\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        server = RedisProcess.withPassword(program.toString(), directory, "at-first", "--protected-mode", "no");
        redis = server.connect();
        redis.configSet("requirepass", "");
    }

    private ExternalRedis external(String namespace, String allowed) {
        return Serialization.unmarshal("""
                metadata: {namespace: %s, name: copied, uid: one, generation: 1}
                spec: {mode: Standalone, endpoints: [{host: %s}], access: {allowedNamespaces: {%s}}}
                """.formatted(namespace, server.host(), allowed), ExternalRedis.class);
    }

    private static ExternalAccess access(ExternalRedis external) {
        return ExternalAccess.of(external, name -> null);
    }

    private ExternalRedisStatus observe(ExternalRedis external) {
        Look look = new Observation(new Servers(connector)).look(external, access(external), List.of(), user -> true);
        return ExternalStatus.of(external, look, Instant.now());
    }

    private String ready(ExternalRedis external) {
        return Conditions.find(observe(external).getConditions(), "Ready")
                .orElseThrow()
                .getReason();
    }
}
