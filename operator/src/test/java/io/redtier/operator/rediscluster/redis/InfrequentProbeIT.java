package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** The probes of pod templates from version 0.3.0 repeat a failed check themselves, and keep a connection to the primary. */
class InfrequentProbeIT {

    private static final String NODE = "shop-0";
    private static final String REPLICA = "shop-1";
    private static final Map<String, String> ONE_CHECK = Map.of("REDTIER_RETRY_CENTISECONDS", "0");
    private static final Map<String, String> MANY_CHECKS = Map.of("REDTIER_RETRY_CENTISECONDS", "6000");
    private static final Map<String, String> NO_LAG_ALLOWED =
            Map.of("REDTIER_RETRY_CENTISECONDS", "0", "REDTIER_LAG_LIMIT", "-1");

    @TempDir
    Path directory;

    private LocalPods pods;
    private Jedis redis;

    @BeforeEach
    void start() throws IOException {
        pods = new LocalPods(directory, Specs.standalone());
        pods.start(NODE);
        assertReady(NODE); // waits for Redis to start
        redis = new Jedis(pods.ip(NODE), 6379, 20_000);
        redis.auth(LocalPods.PASSWORD);
    }

    @AfterEach
    void stop() {
        pods.close();
    }

    @Test
    void aReplicaReusesOneConnectionToItsPrimaryAndSurvivesItsLoss() throws IOException {
        redis.configSet("repl-diskless-sync-delay", "0");
        pods.start(REPLICA);
        assertReady(REPLICA);
        try (Jedis replica = new Jedis(pods.ip(REPLICA), 6379, 20_000)) {
            replica.auth(LocalPods.PASSWORD);
            replica.replicaof(pods.ip(NODE), 6379);
        }
        awaitProbeWithoutNewConnectionToThePrimary();
        redis.set("raises", "the offset above 0");
        assertThat(redis.waitReplicas(1, 15_000)).isOne();
        assertThat(probe(REPLICA, NO_LAG_ALLOWED))
                .as("the lag is checked over the open connection")
                .isNotZero();

        redis.clientKill(new ClientKillParams().type(ClientType.NORMAL));
        assertThat(probe(REPLICA, ONE_CHECK))
                .as("a closed connection fails no check")
                .isZero();
        awaitProbeWithoutNewConnectionToThePrimary();

        Files.writeString(directory.resolve("users/probe"), "not-what-redis-has");
        redis.clientKill(new ClientKillParams().type(ClientType.NORMAL));
        assertReady(REPLICA);

        Files.writeString(
                directory.resolve("users/probe"), LocalPods.USERS.internal().of(Owner.PROBE));
        awaitProbeWithoutNewConnectionToThePrimary();
    }

    @Test
    void theNextProbeNoticesAFaultThatAffectsOnlyNewConnections() {
        assertReady(NODE);
        redis.configSet("port", "6380");
        assertThat(redis.ping()).as("open connections still work").isEqualTo("PONG");
        assertThat(probe(NODE, ONE_CHECK)).isNotZero();

        redis.configSet("port", "6379");
        assertThat(probe(NODE, ONE_CHECK)).isZero();
    }

    @Test
    void aDeadServerIsUnreadyImmediatelyAndNotLiveAfterTheSilenceLimit() {
        pods.kill(NODE);
        assertThat(probe(NODE, ONE_CHECK)).as("Redis is down").isNotZero();
        assertThat(pods.infrequentProbe(NODE, "live", "redis", Map.of()))
                .as("the silence is still short")
                .isZero();
        assertThat(pods.infrequentProbe(NODE, "live", "redis", Map.of("REDTIER_SILENCE_LIMIT", "0")))
                .isNotZero();
        pods.restartContainer(NODE);
        assertReady(NODE);
    }

    @Test
    void aProbeNoticesALostPrimaryAndAHangingServer() throws IOException {
        redis.replicaof("127.0.0.1", 1);
        assertThat(probe(NODE, ONE_CHECK)).isNotZero();
        assertThat(pods.log(NODE)).contains("not connected to its primary");

        redis.configResetStat();
        CompletableFuture<Integer> waiting = CompletableFuture.supplyAsync(
                () -> probe(NODE, MANY_CHECKS), Thread.ofPlatform().daemon()::start);
        eventually("the probe has repeated its check").until(() -> connections(), seen -> seen >= 2);
        redis.replicaofNoOne();
        assertThat(waiting.join()).isZero();

        pods.signal(NODE, "STOP");
        assertThat(probe(NODE, ONE_CHECK)).isNotZero();
        assertThat(pods.infrequentProbe(NODE, "live", "redis", Map.of())).isZero();
        assertThat(silenceRecords()).hasSize(1);
        pods.signal(NODE, "CONT");
        assertReady(NODE);
        assertThat(silenceRecords())
                .as("a reply between two liveness probes ends the silence")
                .isEmpty();
    }

    /** On an overloaded machine a reply can be late, and the probe then connects again. */
    private void awaitProbeWithoutNewConnectionToThePrimary() {
        eventually("a probe uses the open connection").untilAsserted(() -> {
            redis.configResetStat();
            assertReady(REPLICA);
            assertThat(connections()).isZero();
            assertThat(redis.info("commandstats")).contains("cmdstat_ping:");
            List<String> clients = redis.clientList().lines().toList();
            assertThat(clients)
                    .filteredOn(client -> client.contains("user=redtier-probe"))
                    .hasSize(1);
        });
    }

    private List<Path> silenceRecords() throws IOException {
        try (Stream<Path> files = Files.walk(directory, 2)) {
            return files.filter(file -> file.endsWith("silent-since")).toList();
        }
    }

    private long connections() {
        return Long.parseLong(redis.info("stats").replaceFirst("(?s).*total_connections_received:(\\d+).*", "$1"));
    }

    private void assertReady(String pod) {
        assertThat(probe(pod, MANY_CHECKS)).as(() -> pods.log(pod)).isZero();
    }

    private int probe(String pod, Map<String, String> environment) {
        return pods.infrequentProbe(pod, "ready", "redis", environment);
    }
}
