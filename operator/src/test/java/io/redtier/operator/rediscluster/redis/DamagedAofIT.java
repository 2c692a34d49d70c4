package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RewriteRoom;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.status.PluginApprovals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The append-only file of a Standalone Redis after a write error, with the real scripts and a real Redis. */
class DamagedAofIT {

    private static final String POD = "shop-0";

    private final RedisCluster cluster = Specs.standalone();
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(3));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final ClusterCredentials credentials = new ClusterCredentials(
            "shop", "c1", "shop", Optional.of(LocalPods.PASSWORD), Optional.of(LocalPods.USERS.internal()));

    @TempDir
    Path directory;

    private LocalPods pods;

    @BeforeEach
    void start() throws IOException {
        cluster.getSpec().getPersistence().setMode(PersistenceMode.AppendOnly);
        pods = new LocalPods(directory, cluster, System.getProperty("servers.path", System.getenv("PATH")));
        pods.start(POD);
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
    }

    @Test
    void anOperatorThatMissedTheErrorRewritesTheFileAndReportsItAsUnsavedUntilThen() throws Exception {
        try (Jedis jedis = open()) {
            AofHoles.make(pods, POD, jedis, "during", () -> assertThatThrownBy(jedis::ping)
                    .hasMessageStartingWith("MISCONF"));
            jedis.set("after", "written");
        }
        NodeView damaged = observe();
        assertThat(damaged.data().unsaved()).isTrue();
        assertThat(damaged.issue().map(one -> one.reason().name())).contains("AofRewritePending");
        pods.signal(POD, "STOP");
        assertThat(observe().data().unsaved()).as("while Redis hangs").isTrue();
        pods.signal(POD, "CONT");

        eventually("the file is rewritten").until(() -> {
            NodeView node = observe();
            observer.aofRewrites().startDue(List.of(node), credentials, any -> new RewriteRoom(Long.MAX_VALUE, 0));
            return !node.data().unsaved() && node.issue().isEmpty();
        });
        pods.kill(POD);
        pods.start(POD);
        assertThatAllWritesExist();
    }

    @Test
    void theProbeRewritesOnlyAFileWithAHole() throws Exception {
        try (Jedis jedis = open()) {
            jedis.set("before", "written");
            assertThat(pods.probe(POD, "ready", "redis")).isZero();
            assertThat(jedis.info("persistence")).contains("aof_rewrites:0");
            jedis.bgrewriteaof();
            jedis.set("while", "rewriting");
            AofHoles.awaitPersistence(jedis, "aof_rewrite_in_progress:0");
            jedis.set("before", "written again");
            assertThat(pods.probe(POD, "ready", "redis")).isZero();
            assertThat(jedis.info("persistence")).contains("aof_rewrites:1");

            AofHoles.make(pods, POD, jedis, "during", () -> {});
            jedis.set("after", "written");
            assertThat(pods.probe(POD, "ready", "redis")).isZero();
            assertThat(jedis.info("persistence")).contains("aof_rewrites:3");
            AofHoles.awaitPersistence(jedis, "aof_rewrite_in_progress:0");
        }
        pods.kill(POD);
        pods.start(POD);
        assertThatAllWritesExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MEMORY_LIMIT", "memory.max", "memory/memory.limit_in_bytes"})
    void withoutRoomForAForkAHoleIsOnlyReported(String source) throws Exception {
        Path cgroup =
                Files.createDirectories(directory.resolve("cgroup/memory")).getParent();
        Files.writeString(cgroup.resolve(source), "300000\n");
        Map<String, String> limits = Map.of(
                "REDTIER_CGROUP_DIR",
                cgroup.toString(),
                "MEMORY_LIMIT",
                source.equals("MEMORY_LIMIT") ? "300000" : "1000000000");
        try (Jedis jedis = open()) {
            AofHoles.make(pods, POD, jedis, "during", () -> {});
            assertThat(observe().data().unsaved()).as("no command was rejected").isFalse();

            assertThat(pods.probe(POD, "ready", "redis", limits)).isZero();
            NodeView node = observe();
            observer.aofRewrites()
                    .startDue(List.of(node), credentials, any -> new RewriteRoom(300_000, Long.MAX_VALUE));

            assertThat(jedis.info("persistence")).contains("aof_rewrites:1");
            assertThat(node.data().unsaved()).isTrue();
        }
    }

    @Test
    void theOnlyCopyIsKeptUntilItsRepairIsApproved() throws Exception {
        try (Jedis jedis = open()) {
            AofHoles.make(pods, POD, jedis, "during", () -> {});
            jedis.set("after", "written");
        }
        pods.stop(POD);
        Path file = AofHoles.commandFiles(pods, POD).get(0);
        Files.writeString(file, "not a command\r\n*1\r\n$4\r\nPING\r\n", StandardOpenOption.APPEND);
        byte[] damaged = Files.readAllBytes(file);

        approve("0123456789abcdef");
        AofHoles.restartAfterFailedStart(pods, POD);
        AofHoles.awaitExit(pods, POD);
        String remedy = lastLogLine();
        assertThat(remedy).contains("kubectl annotate rdc shop -n shop --overwrite redtier.io/approve=");
        assertThat(remedy).contains("delete the pod, but not if its PersistentVolumeClaim is being deleted");
        assertThat(file).hasBinaryContent(damaged);

        PluginApprovals.approveScript(directory, ApprovalKind.RepairFiles, cluster, POD, pods.log(POD));
        pods.tellAddresses();
        AofHoles.restartAfterFailedStart(pods, POD);
        assertThatAllWritesExist();
        try (Stream<Path> files = Files.list(pods.volume(POD))) {
            assertThat(files.filter(kept -> kept.getFileName().toString().startsWith("before-repair-")))
                    .singleElement()
                    .satisfies(kept -> assertThat(kept).hasBinaryContent(damaged));
        }
    }

    @Test
    void aDamagedBaseFileIsKeptWithoutAnOfferToRepairIt() throws IOException {
        open().close();
        pods.stop(POD);
        Path base = pods.volume(POD).resolve("appendonlydir/appendonly.aof.1.base.rdb");
        byte[] bytes = Files.readAllBytes(base);
        bytes[bytes.length - 1] ^= 1;
        Files.write(base, bytes);

        AofHoles.restartAfterFailedStart(pods, POD);
        AofHoles.awaitExit(pods, POD);
        assertThat(lastLogLine()).contains("spec.restoreFrom", "kubectl delete pvc/data-shop-0 pod/shop-0 -n shop");
        assertThat(base).hasBinaryContent(bytes);
    }

    @Test
    void anIncompleteLastCommandIsNotDamage() throws IOException {
        try (Jedis jedis = open()) {
            jedis.mset("during", "written", "after", "written");
        }
        pods.stop(POD);
        Files.writeString(AofHoles.commandFiles(pods, POD).get(0), "*3\r\n$3\r\nSE", StandardOpenOption.APPEND);
        pods.restartContainer(POD);
        assertThatAllWritesExist();
    }

    private void approve(String id) throws IOException {
        cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));
        pods.tellAddresses();
    }

    private String lastLogLine() {
        return pods.log(POD).lines().reduce("", (earlier, later) -> later);
    }

    private NodeView observe() {
        return observer.observe(
                        credentials,
                        pods.refs(false),
                        List.of(),
                        "",
                        "",
                        new ObservedNodeConfig(List.of(), false, false))
                .nodes()
                .get(0);
    }

    private void assertThatAllWritesExist() {
        try (Jedis jedis = open()) {
            assertThat(jedis.exists("during", "after")).isEqualTo(2);
        }
    }

    private Jedis open() {
        eventually("Redis has loaded its data")
                .failFast(
                        () -> assertThat(pods.isRunning(POD)).as(pods.log(POD)).isTrue())
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    try (Jedis jedis = connections.redis(pods.ip(POD), credentials)) {
                        return "PONG".equals(jedis.ping());
                    }
                });
        return connections.redis(pods.ip(POD), credentials);
    }
}
