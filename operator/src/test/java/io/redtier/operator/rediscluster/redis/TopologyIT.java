package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.sentinel.Planner;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisException;

/** Scripts, observation, planning and steps against real Redis processes, without Kubernetes. */
class TopologyIT {

    private static final List<String> DATA = List.of("shop-0", "shop-1", "shop-2");
    private static final List<String> SENTINELS = List.of("shop-sentinel-0", "shop-sentinel-1", "shop-sentinel-2");

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final StepExecutor executor = new StepExecutor(connections);

    @TempDir
    Path directory;

    private RedisCluster cluster;
    private ClusterCredentials credentials;
    private LocalPods pods;
    private String lastPrimary = "";

    private void startAll(RedisCluster wanted) throws IOException {
        cluster = wanted;
        // Longer than a busy machine lets a node wait: no failover but the one that is meant.
        wanted.getSpec().getSentinel().setDownAfter("4s");
        credentials = new ClusterCredentials(
                "shop",
                wanted.getMetadata().getUid(),
                "shop",
                Optional.of(LocalPods.PASSWORD),
                Optional.of(LocalPods.USERS.internal()));
        pods = new LocalPods(directory, wanted);
        Stream.concat(SENTINELS.stream(), DATA.stream()).forEach(pods::start);
        heal("the cluster forms");
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
    }

    @Test
    @Slow
    void sentinelsFailOverAndTheKilledPrimaryComesBackAsReplicaWithoutWipingAnybody() throws IOException {
        startAll(Specs.sentinel());
        assertThat(lastPrimary).isEqualTo("shop-0");
        write("shop-0", "order", "42");

        pods.kill("shop-0");
        pods.restartContainer("shop-0"); // empty, at the address that its replicas follow, before anybody noticed
        eventually("a node that waits for the failover counts as alive")
                .until(() -> pods.probe("shop-0", "live", "redis"), seen -> seen == 0);
        heal("a replica is promoted and the old primary follows it");

        assertThat(lastPrimary).isIn("shop-1", "shop-2");
        assertThat(DATA).allSatisfy(pod -> assertThat(read(pod, "order")).isEqualTo("42"));
        assertThat(DATA)
                .allSatisfy(pod -> assertThat(pods.probe(pod, "ready", "redis")).isZero());
        assertThat(SENTINELS).allSatisfy(pod -> assertThat(pods.probe(pod, "ready", "sentinel"))
                .isZero());
        // Nobody is less than nothing behind.
        Map<String, String> impossible = Map.of("REDTIER_LAG_LIMIT", "-1");
        assertThat(DATA).allSatisfy(pod -> assertThat(pods.probe(pod, "ready", "redis", impossible))
                .as(pod)
                .isEqualTo(pod.equals(lastPrimary) ? 0 : 1));

        // The second infrequent probe of a replica uses the connection to the primary that the first has opened.
        for (int round = 0; round < 2; round++) {
            assertThat(DATA).allMatch(pod -> pods.infrequentProbe(pod, "ready", "redis", Map.of()) == 0);
            assertThat(SENTINELS).allMatch(pod -> pods.infrequentProbe(pod, "ready", "sentinel", Map.of()) == 0);
        }
        Map<String, String> once = Map.of("REDTIER_LAG_LIMIT", "-1", "REDTIER_RETRY_CENTISECONDS", "0");
        assertThat(DATA)
                .filteredOn(pod -> pods.infrequentProbe(pod, "ready", "redis", once) == 0)
                .containsExactly(lastPrimary);
    }

    @Test
    @Slow
    void aNodeThatLoadsIsAliveAndNotReady() throws IOException {
        RedisCluster slow = Specs.persistent();
        slow.getSpec().setConfig(Map.of("key-load-delay", "200")); // microseconds, so over 10 s in all
        startAll(slow);
        try (Jedis jedis = connections.redis(pods.ip(lastPrimary), credentials);
                Pipeline pipeline = jedis.pipelined()) {
            IntStream.range(0, 50_000).forEach(i -> pipeline.set("order-" + i, "42"));
        }
        write(lastPrimary, "last", "42");
        awaitOnDisk("last");
        String replica = DATA.stream()
                .filter(pod -> !pod.equals(lastPrimary))
                .findFirst()
                .orElseThrow();

        pods.kill(replica);
        pods.restartContainer(replica);
        eventually("the node loads").until(() -> observer
                .observe(
                        credentials,
                        pods.refs(false),
                        List.of(),
                        lastPrimary,
                        "",
                        new ObservedNodeConfig(List.of(), false, false))
                .nodes()
                .stream()
                .anyMatch(node -> node.pod().equals(replica) && node.state() == NodeView.State.LOADING));
        assertThat(pods.probe(replica, "ready", "redis")).isNotZero();
        assertThat(pods.probe(replica, "live", "redis")).isZero();
        try (Jedis loading = connections.redis(pods.ip(replica), credentials)) {
            loading.configSet("key-load-delay", "0");
        }
        heal("it has loaded");
        eventually("the replica has rewritten its append-only file after the full sync, and is ready")
                .until(() -> pods.probe(replica, "ready", "redis"), seen -> seen == 0);
    }

    @Test
    @Slow
    void allPodsOnNewAddressesFindEachOtherAgainAndKeepTheirData() throws IOException {
        startAll(Specs.persistent());
        write(lastPrimary, "order", "42");
        awaitOnDisk("order");

        Stream.concat(SENTINELS.stream(), DATA.stream()).forEach(pods::kill);
        Stream.concat(SENTINELS.stream(), DATA.stream()).forEach(pods::start);
        heal("the cluster forms again");

        assertThat(DATA).allSatisfy(pod -> assertThat(read(pod, "order")).isEqualTo("42"));
    }

    @Test
    @Slow
    void dataPodsOnNewAddressesAreFoundWhileSentinelsRememberTheOldOnes() throws IOException {
        startAll(Specs.persistent());
        write(lastPrimary, "order", "42");
        awaitOnDisk("order");

        DATA.forEach(pods::kill);
        DATA.forEach(pods::start);
        heal("sentinels watch the new addresses");

        assertThat(DATA).allSatisfy(pod -> assertThat(read(pod, "order")).isEqualTo("42"));
    }

    private void awaitOnDisk(String key) {
        eventually("every node has written " + key + " to its volume")
                .until(() -> DATA.stream().allMatch(pod -> pods.volumeHolds(pod, key)));
    }

    /** Does what the reconciler does until there is nothing left to do. */
    private void heal(String what) {
        eventually(what).pollInterval(Duration.ofMillis(500)).until(() -> {
            ClusterView view = observer.observe(
                    credentials,
                    pods.refs(false),
                    pods.refs(true),
                    lastPrimary,
                    "",
                    new ObservedNodeConfig(List.of(), false, false));
            Plan plan = Planner.plan(view, ClusterSpec.topology(cluster));
            boolean failed = false;
            for (Step step : plan.steps()) {
                if (!(step instanceof LabelRole)) {
                    try {
                        executor.execute(step, credentials);
                    } catch (JedisException e) {
                        failed = true;
                        break;
                    }
                }
            }
            plan.primary().ifPresent(primary -> lastPrimary = primary.pod());
            return !failed
                    && plan.primary().isPresent()
                    && isHealthy(view, plan.primary().get());
        });
    }

    private static boolean isHealthy(ClusterView view, NodeView primary) {
        return view.nodes().stream()
                        .allMatch(n -> n.isUp()
                                && (n.pod().equals(primary.pod())
                                        || n.replicates(primary) && n.data().linkUp()))
                && view.sentinels().stream()
                        .allMatch(s -> s.watches(primary.ip())
                                && s.watch().get().sentinels().size() == 2
                                && s.watch().get().replicas().size() == 2);
    }

    private void write(String pod, String key, String value) {
        try (Jedis jedis = connections.redis(pods.ip(pod), credentials)) {
            jedis.set(key, value);
            assertThat(jedis.waitReplicas(2, 10_000)).isEqualTo(2);
        }
    }

    private String read(String pod, String key) {
        try (Jedis jedis = connections.redis(pods.ip(pod), credentials)) {
            return jedis.get(key);
        }
    }
}
