package io.redtier.operator.rediscluster.redis.steps;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.rediscluster.redis.MuteSentinel;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Planned failovers under real sentinels, while a client writes to the old primary for as long as that takes writes.
 */
class SwitchoverIT {

    private static final List<String> DATA = List.of("shop-0", "shop-1", "shop-2");
    private static final List<String> SENTINELS = List.of("shop-sentinel-0", "shop-sentinel-1", "shop-sentinel-2");

    private final RedisCluster cluster = Specs.sentinel();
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
    void form() throws Exception {
        pods = new LocalPods(directory, cluster);
        Stream.concat(SENTINELS.stream(), DATA.stream()).forEach(pods::start);
        eventually("two nodes follow the first")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    follow("shop-0");
                    return true;
                });
        for (String sentinel : SENTINELS) {
            try (Jedis jedis = awaitSentinel(sentinel)) {
                jedis.sentinelMonitor("shop", pods.ip("shop-0"), 6379, 2);
                jedis.sentinelSet(
                        "shop",
                        Map.of(
                                // Longer than a busy machine lets a node wait: no failover but the one that is meant.
                                "down-after-milliseconds", "10000",
                                "failover-timeout", "20000",
                                "auth-user", "redtier-sentinel",
                                "auth-pass", LocalPods.USERS.internal().of(Owner.SENTINEL)));
            }
        }
        eventually("every sentinel would promote both replicas")
                .until(() -> view().sentinels().stream().allMatch(sentinel -> sentinel.watch()
                        .map(Watch::candidates)
                        .map(all -> all.size() == 2)
                        .orElse(false)));
    }

    private Jedis awaitSentinel(String pod) {
        return eventually(pod + " answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> connections.sentinel(pods.ip(pod), credentials), jedis -> "PONG".equals(jedis.ping()));
    }

    private void follow(String leader) {
        for (String pod : DATA) {
            try (Jedis jedis = connections.redis(pods.ip(pod), credentials)) {
                if (pod.equals(leader)) {
                    jedis.replicaofNoOne();
                } else {
                    jedis.replicaof(pods.ip(leader), 6379);
                }
            }
        }
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
    }

    @Test
    void nothingIsLostWhenTheSentinelFailsOverAndDoesNotAnswer() throws Exception {
        ClusterView view = view();
        SentinelView real = view.sentinels().get(0);
        String detour = pods.freeAddress();
        try (MuteSentinel mute = new MuteSentinel(detour, real.ip())) {
            SentinelView sentinel = new SentinelView(real.pod(), real.uid(), detour, true, real.watch());
            Connections impatient = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(3));
            CompletableFuture<Long> written = write();

            new SwitchoverExecutor(impatient)
                    .execute(
                            new Switchover(view.nodes().get(0), view.nodes().subList(1, 3), sentinel, "it is a test"),
                            credentials,
                            successor -> {});

            assertNothingIsLost(written);
        }
    }

    @Test
    void waitsWhileTheSentinelCouldPromoteAReplicaThatIsNotInSync() {
        ClusterView view = view();
        Switchover step = new Switchover(
                view.nodes().get(0),
                view.nodes().subList(1, 2),
                view.sentinels().get(0),
                "it is a test");

        assertThatThrownBy(() -> new SwitchoverExecutor(connections).execute(step, credentials, successor -> {}))
                .isInstanceOf(StalePlanException.class)
                .hasMessageContaining(pods.ip("shop-2"));
        assertThat(view().nodes().get(0).isPrimary()).isTrue();
    }

    /** The sentinels take some 20 s to make a replica of the old primary by themselves. */
    @Test
    @Slow
    void nothingIsLostWhenTheOperatorDiesAfterItHasAskedForTheFailover() {
        CompletableFuture<Long> written = write();
        try (Jedis primary = connections.redis(pods.ip("shop-0"), credentials);
                Jedis sentinel = connections.sentinel(pods.ip("shop-sentinel-0"), credentials)) {
            WriteFence gate = new WriteFence();
            gate.pause(primary);
            eventually("the replicas catch up")
                    .until(
                            () -> view().nodes().stream()
                                    .map(node -> node.data().offset())
                                    .distinct()
                                    .count(),
                            seen -> seen == 1);
            gate.demandReplicas(primary);
            sentinel.sentinelFailover("shop");
        }

        assertNothingIsLost(written);
    }

    @Test
    void aPrimaryThatIsToldToEndHandsOverFirstAndIgnoresAStalledStandby() throws Exception {
        CompletableFuture<Long> written;
        try (Socket standby = new Socket(pods.ip("shop-0"), 6379)) {
            attachWithoutPort(standby);
            assertThat(view().sentinels().get(2).watch().orElseThrow().replicas())
                    .as("any other address would make the operator reset the sentinel")
                    .containsExactlyInAnyOrder(pods.ip("shop-1"), pods.ip("shop-2"));
            written = write();

            assertThat(pods.run("shop-0", "hand-over-sentinel.sh"))
                    .as(pods.log("shop-0"))
                    .isZero();
        }

        assertThat(pods.log("shop-0")).doesNotContain("stays the primary");
        assertNothingIsLost(written);
        assertThat(pods.run("shop-0", "hand-over-sentinel.sh"))
                .as("a replica has nothing to hand over")
                .isZero();
        assertThat(pods.log("shop-0")).containsOnlyOnce("to promote a replica");
    }

    /** A drain can evict the primary as soon as a replica is ready, up to 10 s before the sentinels discover that replica. */
    @Test
    @Slow
    void thePreStopHookWaitsUntilASentinelKnowsANewReplica() {
        try (Jedis primary = connections.redis(pods.ip("shop-0"), credentials);
                Jedis replica = connections.redis(pods.ip("shop-1"), credentials)) {
            pods.kill("shop-2");
            replica.replicaof("127.0.0.1", 1);
            eventually("no replica is connected")
                    .until(() -> primary.info("replication"), seen -> seen.contains("connected_slaves:0"));
            for (String pod : SENTINELS) {
                try (Jedis sentinel = awaitSentinel(pod)) {
                    sentinel.sentinelReset("shop");
                }
            }
            replica.replicaof(pods.ip("shop-0"), 6379);
            eventually("the replica is in sync")
                    .until(() -> primary.info("replication"), seen -> seen.contains("state=online"));
            CompletableFuture<Long> written = write();

            assertThat(pods.run("shop-0", "hand-over-sentinel.sh")).isZero();

            assertThat(pods.log("shop-0")).contains("the primary is at " + pods.ip("shop-1"));
            assertNothingIsLost(written);
        }
    }

    /** A sentinel that had no processor time for a moment says OK and does nothing for half a minute. */
    @Test
    @Slow
    void aSentinelInTiltKeepsNobodyWaiting() throws Exception {
        pods.kill("shop-2"); // so that promotion disconnects the only replica
        ClusterView view = view();
        SentinelView real = view.sentinels().get(0);
        String detour = pods.freeAddress();
        CompletableFuture<Long> written = write();
        try (MuteSentinel late = new MuteSentinel(detour, real.ip(), () -> freeze(real.pod()))) {
            SentinelView sentinel = new SentinelView(real.pod(), real.uid(), detour, true, real.watch());
            Connections impatient = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(3));

            assertThatThrownBy(() -> new SwitchoverExecutor(impatient)
                            .execute(switchover(view, sentinel), credentials, successor -> {}))
                    .isInstanceOf(JedisException.class)
                    .hasMessageContaining("entered TILT mode");
        }
        assertWritesGoOn();
        assertThat(view().sentinels().get(0).watch().orElseThrow().candidates())
                .as("whom it would promote now")
                .isEmpty();
        assertThatThrownBy(() -> new SwitchoverExecutor(connections)
                        .execute(switchover(view, real), credentials, successor -> {}))
                .isInstanceOf(JedisException.class)
                .hasMessageContaining("is in TILT");
        assertWritesGoOn();

        assertThat(pods.run("shop-0", "hand-over-sentinel.sh"))
                .as(pods.log("shop-0"))
                .isZero();

        assertThat(written).as("clients are let go at once").succeedsWithin(Duration.ofSeconds(5));
        try (Jedis jedis = connections.redis(pods.ip("shop-0"), credentials)) {
            assertThat(jedis.info("replication")).as(pods.log("shop-0")).contains("role:slave");
        }
        assertNothingIsLost(written);
    }

    @Test
    @Slow
    void aPrimaryEndsSoonWhenAllPodsGo() {
        CompletableFuture<Integer> handOver = CompletableFuture.supplyAsync(
                () -> pods.run("shop-0", "hand-over-sentinel.sh"),
                Thread.ofPlatform().daemon()::start);
        eventually("a sentinel is asked")
                .until(() -> pods.log("shop-0"), seen -> seen.contains("to promote a replica"));
        Stream.concat(SENTINELS.stream(), DATA.stream().skip(1)).forEach(pods::kill);

        assertThat(handOver).as(pods.log("shop-0")).succeedsWithin(Duration.ofSeconds(10));
    }

    /** Replicates like the relay of a standby that acknowledges nothing, and returns when the last sentinel lists it. */
    private void attachWithoutPort(Socket link) throws IOException {
        link.getOutputStream().write(("AUTH '" + LocalPods.PASSWORD + "'\r\n").getBytes(UTF_8));
        assertThat(link.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("+OK\r\n");
        link.getOutputStream().write("PSYNC ? -1\r\n".getBytes(UTF_8));
        try (Jedis primary = connections.redis(pods.ip("shop-0"), credentials);
                Jedis sentinel = connections.sentinel(pods.ip("shop-sentinel-2"), credentials)) {
            eventually("the link is online")
                    .until(() -> primary.info("replication"), seen -> seen.contains("port=0,state=online"));
            sentinel.sentinelReset("shop"); // Otherwise it asks for the replicas only every 10 s.
            eventually("the sentinel lists the link")
                    .until(() -> sentinel.sentinelReplicas("shop").size(), seen -> seen == 3);
        }
    }

    private static Switchover switchover(ClusterView view, SentinelView sentinel) {
        return new Switchover(view.nodes().get(0), List.of(view.nodes().get(1)), sentinel, "it is a test");
    }

    /** For longer than a sentinel takes for natural. */
    private void freeze(String pod) {
        pods.signal(pod, "STOP");
        CompletableFuture.delayedExecutor(2500, TimeUnit.MILLISECONDS).execute(() -> pods.signal(pod, "CONT"));
    }

    private void assertWritesGoOn() {
        try (Jedis jedis = new Jedis(pods.ip("shop-0"), 6379, 3000)) {
            jedis.auth(LocalPods.PASSWORD);
            assertThat(jedis.incr("count")).isPositive();
        }
    }

    /** Counts on the old primary until that refuses it or closes the connection. */
    private CompletableFuture<Long> write() {
        CompletableFuture<Long> begun = new CompletableFuture<>();
        CompletableFuture<Long> last = CompletableFuture.supplyAsync(
                () -> {
                    long count = 0;
                    try (Jedis jedis = new Jedis(pods.ip("shop-0"), 6379, 120_000)) {
                        jedis.auth(LocalPods.PASSWORD);
                        while (true) {
                            try {
                                count = jedis.incr("count");
                                begun.complete(count);
                            } catch (JedisDataException e) {
                                if (!e.getMessage().startsWith("NOREPLICAS")) {
                                    throw e;
                                }
                            }
                        }
                    } catch (JedisException e) {
                        begun.completeExceptionally(e);
                        return count;
                    }
                },
                Thread.ofPlatform().daemon()::start);
        begun.join();
        return last;
    }

    private void assertNothingIsLost(CompletableFuture<Long> written) {
        long acknowledged =
                written.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
        ClusterView after = eventually("there is one primary, and the old one follows it")
                .until(
                        this::view,
                        view -> view.nodes().stream()
                                                .filter(NodeView::isPrimary)
                                                .count()
                                        == 1
                                && !view.nodes().get(0).isPrimary());
        NodeView primary =
                after.nodes().stream().filter(NodeView::isPrimary).findFirst().orElseThrow();
        try (Jedis jedis = connections.redis(primary.ip(), credentials)) {
            assertThat(Long.parseLong(jedis.get("count"))).isGreaterThanOrEqualTo(acknowledged);
        }
        assertThat(acknowledged).isPositive();
    }

    private ClusterView view() {
        return observer.observe(
                credentials,
                pods.refs(false),
                pods.refs(true),
                "shop-0",
                "",
                new ObservedNodeConfig(List.of(), false, false));
    }
}
