package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.redis.ConfigWriter.Taken;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/** A Redis that lives and can't do all that it is there for: probes leave it alone, and the operator knows why. */
class BusyNodeIT {

    private static final String NODE = "shop-0";

    private final RedisCluster cluster = Specs.standalone();
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop",
            cluster.getMetadata().getUid(),
            "shop",
            Optional.of(LocalPods.PASSWORD),
            Optional.of(LocalPods.USERS.internal()));
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());

    @TempDir
    Path directory;

    private LocalPods pods;

    @BeforeEach
    void start() throws Exception {
        pods = new LocalPods(directory, cluster);
        pods.start(NODE);
        eventually("it answers").until(() -> look(observer).isUp());
        assertThat(pods.probe(NODE, "ready", "redis")).isZero();
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
    }

    @Test
    void asManyClientsAsItMayHaveAreServedAndTheLimitCanBeRaised() {
        List<Jedis> clients = new ArrayList<>();
        TopologyObserver other = new TopologyObserver(
                new ClusterMemory(),
                new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20)),
                Clock.systemUTC());
        try {
            try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
                person.configSet("maxclients", "6");
                eventually("nobody else gets in").until(() -> {
                    try {
                        Jedis client = new Jedis(pods.ip(NODE), 6379, 20_000);
                        clients.add(client);
                        client.auth(LocalPods.PASSWORD);
                        return false;
                    } catch (JedisException e) {
                        return true;
                    }
                });

                assertThat(pods.probe(NODE, "live", "redis")).as(pods.log(NODE)).isZero();
                assertThat(pods.probe(NODE, "ready", "redis"))
                        .as(pods.log(NODE))
                        .isZero();
                NodeView node = look(observer);
                assertThat(node.state()).isEqualTo(State.UP);
                assertThat(reason(node)).isEqualTo("MaxClientsReached");
                NodeView seenAnew = look(other);
                assertThat(seenAnew.state()).isEqualTo(State.UNREACHABLE);
                assertThat(reason(seenAnew)).isEqualTo("MaxClientsReached");

                assertThat(new ConfigWriter(connections).set(node, Map.of("maxclients", "100"), credentials))
                        .isInstanceOf(Taken.class);
                assertThat(look(other).issue()).isEmpty();
            }
        } finally {
            clients.forEach(Jedis::close);
            other.stop();
        }
    }

    @Test
    void thePodRaisesTheLimitWhenTheOperatorCannotConnect() throws Exception {
        cluster.getSpec().setConfig(Map.of("maxclients", "6"));
        pods.tellAddresses();
        List<Jedis> clients = new ArrayList<>();
        try (Jedis admin = connections.redis(pods.ip(NODE), credentials)) {
            // As a failover does.
            admin.clientKill(ClientKillParams.clientKillParams().type(ClientType.NORMAL));
            eventually("the pod opens its connection again").until(() -> {
                pods.probe(NODE, "ready", "redis");
                return admin.clientList().lines().anyMatch(line -> line.matches(".* cmd=config.get user=default .*"));
            });
            admin.configSet("maxclients", "6");
            eventually("clients hold all connections").until(() -> {
                try {
                    clients.add(connections.redis(pods.ip(NODE), credentials));
                    return false;
                } catch (JedisException e) {
                    return true;
                }
            });
            assertThat(pods.probe(NODE, "ready", "redis")).isZero();
            assertThat(FullOfClients.among(List.of(look(observer)))).hasSize(1);

            cluster.getSpec().setConfig(Map.of("maxclients", "100"));
            pods.tellAddresses();

            eventually("the operator connects").until(() -> {
                pods.probe(NODE, "ready", "redis");
                return look(observer).isUp();
            });
            assertThat(admin.configGet("maxclients")).containsValue("100");

            // The operator lowers the limit before the kubelet has refreshed the files.
            admin.configSet("maxclients", "50");
            for (int probe = 0; probe < 3; probe++) {
                assertThat(pods.probe(NODE, "ready", "redis")).isZero();
            }
            assertThat(admin.configGet("maxclients")).containsValue("50");
        } finally {
            clients.forEach(Jedis::close);
        }
    }

    @Test
    void reportsAPrimaryThatAnswersNoReplicas() {
        try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
            person.replicaofNoOne();
            person.configSet("min-replicas-to-write", "1");
            assertThatThrownBy(() -> person.set("key", "value")).hasMessageStartingWith("NOREPLICAS");
            assertThat(reason(look(observer))).isEqualTo("TooFewReplicas");

            person.configSet("min-replicas-to-write", "900000001");
            assertThat(look(observer).issue().orElseThrow().message())
                    .contains("isolated")
                    .doesNotContain("lower the directive");

            person.configSet("min-replicas-to-write", "1334209000");
            assertThat(look(observer).issue().orElseThrow().message())
                    .contains("a migration", "docs/migrate.md#the-way-back")
                    .doesNotContain("lower the directive", "Restore the replicas");

            person.configSet("min-replicas-max-lag", "0");
            assertThat(person.set("key", "value")).isEqualTo("OK");
            assertThat(look(observer).issue()).isEmpty();
        }
    }

    @Test
    void onlySilenceThatLastsEndsIt() throws Exception {
        Map<String, String> impatient = Map.of("REDTIER_SILENCE_LIMIT", "1");
        try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
            person.configSet("busy-reply-threshold", "100");
            CompletableFuture<Void> script = runForEver();
            eventually("it says that it is busy").until(() -> reason(look(observer)), "ScriptRunning"::equals);
            assertThat(pods.probe(NODE, "live", "redis", impatient)).isZero();
            person.scriptKill();
            script.join();

            person.configSet("save", "3600 1");
            Files.createDirectories(
                    directory.resolve("data-" + NODE).resolve("dump.rdb").resolve("in-the-way"));
            person.bgsave();
            eventually("it takes no writes")
                    .untilAsserted(() -> assertThat(reason(look(observer))).isEqualTo("DiskWritesFailing"));
            assertThat(pods.probe(NODE, "live", "redis", impatient)).isZero();

            pods.signal(NODE, "STOP");
            assertThat(pods.probe(NODE, "live", "redis"))
                    .as("silent for a moment")
                    .isZero();
            assertThat(pods.probe(NODE, "live", "redis", impatient))
                    .as("silent for longer than it may be")
                    .isNotZero();
            pods.signal(NODE, "CONT");
            assertThat(pods.probe(NODE, "live", "redis", impatient)).isZero();

            person.configSet("busy-reply-threshold", "0"); // it never says so
            CompletableFuture<?> unused = runForEver();
            eventually("it says nothing").until(() -> isSilent());
            Map<String, String> unanswered = Map.of("REDTIER_SILENCE_LIMIT", "1", LocalPods.REPLY_SECONDS, "2");
            assertThat(List.of(
                            pods.probe(NODE, "live", "redis", unanswered),
                            pods.probe(NODE, "live", "redis", unanswered)))
                    .as("silent, and at work")
                    .containsExactly(0, 0);
        }
    }

    @Test
    void aScriptOrFunctionThatDoesNotEndIsEndedAndItsUserNamed() {
        ScriptKiller killer = new ScriptKiller(connections);
        PodRef pod = pods.refs(false).get(0);
        try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
            assertThat(killer.kill(pod, credentials))
                    .as("there is nothing to end")
                    .isTrue();
            person.configSet("busy-reply-threshold", "100");
            person.aclSetUser("guest", "on", ">guest", "~*", "+@all");
            person.functionLoad("#!lua name=mine\nredis.register_function('spin', function() while true do end end)");
            for (String command : List.of("EVAL", "FCALL")) {
                CompletableFuture<Void> script = command.equals("EVAL")
                        ? run("guest", client -> client.eval("while true do end"))
                        : run("guest", client -> client.fcall("spin", List.of(), List.of()));
                awaitBusy();

                assertThat(killer.kill(pod, credentials)).as(command).isTrue();

                script.join();
                assertThat(killer.culprit(pod, credentials)).hasValueSatisfying(culprit -> {
                    assertThat(culprit.command()).isEqualTo(command);
                    assertThat(culprit.name()).isEqualTo("app-of-guest");
                });
            }
        }
    }

    @Test
    void aScriptThatHasWrittenEndsWithItsServer() {
        ScriptKiller killer = new ScriptKiller(connections);
        PodRef pod = pods.refs(false).get(0);
        try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
            person.configSet("busy-reply-threshold", "100");
        }
        CompletableFuture<Void> script =
                run("default", client -> client.eval("redis.call('SET', KEYS[1], 1) while true do end", 1, "a"));
        awaitBusy();

        assertThat(killer.kill(pod, credentials)).isFalse();
        killer.restart(pod, credentials);

        script.join();
        pods.restartContainer(NODE);
        eventually("it answers").until(() -> look(observer).isUp());
        try (Jedis person = connections.redis(pods.ip(NODE), credentials)) {
            assertThat(person.exists("a")).as("what the script wrote").isFalse();
        }
    }

    private void awaitBusy() {
        eventually("it says that it is busy").until(() -> reason(look(observer)), "ScriptRunning"::equals);
    }

    private CompletableFuture<Void> run(String user, Consumer<Jedis> script) {
        return CompletableFuture.runAsync(
                () -> {
                    try (Jedis client = new Jedis(pods.ip(NODE), 6379, 120_000)) {
                        client.auth(user, user.equals("default") ? LocalPods.PASSWORD : user);
                        client.clientSetname("app-of-" + user);
                        script.accept(client);
                    } catch (JedisException e) {
                        // It is ended.
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    @Test
    void theSilenceOfAnEarlierStartDoesNotCount() {
        pods.signal(NODE, "STOP");
        assertThat(pods.probe(NODE, "live", "redis")).isZero();
        pods.kill(NODE);
        pods.restartContainer(NODE);
        eventually("it answers").until(() -> look(observer).isUp());

        pods.signal(NODE, "STOP");
        assertThat(pods.probe(NODE, "live", "redis", Map.of("REDTIER_SILENCE_LIMIT", "1")))
                .isZero();
    }

    @Test
    void whoSaidThatItServesIsNotAskedAgainAtOnce() {
        Map<String, String> trusting = Map.of("REDTIER_TRUST_SECONDS", "3600");
        pods.signal(NODE, "STOP");
        assertThat(pods.probe(NODE, "ready", "redis", trusting)).isZero();
        assertThat(pods.probe(NODE, "ready", "redis")).isNotZero();

        pods.kill(NODE);
        pods.restartContainer(NODE);
        eventually("it answers").until(() -> look(observer).isUp());
        pods.signal(NODE, "STOP");
        assertThat(pods.probe(NODE, "ready", "redis", trusting))
                .as("what an earlier start said")
                .isNotZero();
    }

    private CompletableFuture<Void> runForEver() {
        return CompletableFuture.runAsync(
                () -> {
                    try (Jedis client = new Jedis(pods.ip(NODE), 6379, 120_000)) {
                        client.auth(LocalPods.PASSWORD);
                        client.eval("while true do end");
                    } catch (JedisException e) {
                        // It is ended.
                    }
                },
                Thread.ofPlatform().daemon()::start);
    }

    private boolean isSilent() {
        try (Jedis client = new Jedis(pods.ip(NODE), 6379, 300)) {
            client.auth(LocalPods.PASSWORD);
            return false;
        } catch (JedisException e) {
            return true;
        }
    }

    private NodeView look(TopologyObserver from) {
        return from.observe(
                        credentials,
                        pods.refs(false),
                        List.of(),
                        NODE,
                        "",
                        new ObservedNodeConfig(List.of(), false, false))
                .nodes()
                .get(0);
    }

    private static String reason(NodeView node) {
        return node.issue().map(one -> one.reason().name()).orElse("");
    }
}
