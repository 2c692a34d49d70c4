package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ShardedObservation;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.steps.StepExecutor;
import io.redtier.operator.rediscluster.sharding.ShardStep.ReplacePod;
import io.redtier.testredis.ConfiguredRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/**
 * The real start script, planner and executor follow a source with two shards, without Kubernetes. Two standalone Redis
 * servers listen on the relay's ports: like the relay, they answer PSYNC with the data of one shard each.
 */
class PlaceholdersIT {

    private static final List<String> PODS = List.of("shop-0", "shop-1", "shop-2", "shop-3");
    private static final List<String> SLOTS = List.of("0-5000,16000-16383", "5001-15999");

    /** One key of each shard, in slots 3300 and 15495. */
    private static final List<String> KEYS = List.of("b", "a");

    private final RedisCluster cluster = Specs.sharded();
    private final SourceStatus source = new SourceStatus();
    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));
    private final TopologyObserver observer = new TopologyObserver(new ClusterMemory(), connections, Clock.systemUTC());
    private final StepExecutor executor = new StepExecutor(connections);
    private final List<ConfiguredRedis> servers = new ArrayList<>();
    private ClusterCredentials credentials;
    private LocalPods pods;

    @TempDir
    Path directory;

    @BeforeEach
    void createRedisCluster() throws IOException {
        cluster.getSpec().setSource(new SourceSpec());
        cluster.getSpec().getPersistence().setMode(PersistenceMode.Snapshot);
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setSource(source);
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.empty(),
                Optional.of(LocalPods.USERS.internal()));
        pods = new LocalPods(directory, cluster);
    }

    @AfterEach
    void stop() {
        observer.stop();
        pods.close();
        servers.forEach(ConfiguredRedis::close);
    }

    @Test
    void theCopySurvivesARestartOfAllPodsAndAnInterruptedPromotion() throws IOException {
        pods.start("shop-0");
        patiently().until(() -> observe().nodes().get(0).isUp());
        startSource();
        PODS.subList(1, 4).forEach(pods::start);
        write("1");
        awaitCopy("1");
        assertThat(pods.probe("shop-0", "ready", "redis")).isZero();
        try (Jedis jedis = open("shop-0")) {
            assertThatThrownBy(() -> jedis.set("b", "early")).isInstanceOf(JedisMovedDataException.class);
        }

        PODS.forEach(pods::stop);
        write("2");
        PODS.forEach(pods::start);
        awaitCopy("2");

        List<Step> promotion =
                patiently().until(() -> reconcile().copy().orElseThrow().promotion(), steps -> !steps.isEmpty());
        source.setPromotedAt("2026-01-01T00:00:00Z");
        source.setPhase(SourcePhase.Promoting);
        executor.execute(promotion.get(0), credentials);
        reconcileUntil(seen -> assertThat(seen.copy().orElseThrow().promoted()).isTrue());
        reconcileUntil(
                seen -> assertThat(seen.topology().ownership().orElseThrow().shards())
                        .hasSize(2)
                        .allSatisfy(shard -> {
                            assertThat(shard.slots()).hasToString(SLOTS.get(shard.number()));
                            assertThat(shard.replicas()).hasSize(1).allMatch(shard::isInSync);
                        }));
        observe().topology().ownership().orElseThrow().shards().forEach(shard -> {
            try (Jedis jedis = open(shard.primary().pod())) {
                assertThat(jedis.incr(KEYS.get(shard.number()))).isEqualTo(3);
            }
        });

        assertThatPromotedPodsIgnoreTheSource();
    }

    /** start.env still names the source, as it does for up to a minute after a promotion. */
    private void assertThatPromotedPodsIgnoreTheSource() {
        PODS.forEach(pods::stop);
        PODS.forEach(pods::start);
        patiently().untilAsserted(() -> assertThat(observe().nodes())
                .allMatch(node -> node.isUp() && !node.data().primaryHost().equals(source.getRelayAddress()))
                .filteredOn(node -> node.isPrimary() && node.data().keys() == 1)
                .hasSize(2));
    }

    @Test
    void aVolumeWithDataOfAnEarlierRedisClusterIsLeftUnchanged() throws IOException {
        Path volume = Files.createDirectories(pods.volume("shop-0"));
        Files.writeString(volume.resolve("dump.rdb"), "earlier data");
        Files.writeString(volume.resolve("nodes.conf"), "earlier nodes");

        pods.start("shop-0");

        patiently().until(() -> !pods.isRunning("shop-0"));
        assertThat(pods.log("shop-0")).contains("which the copy of the source would replace");
        assertThat(volume.resolve("dump.rdb")).hasContent("earlier data");
        assertThat(volume.resolve("nodes.conf")).hasContent("earlier nodes");
    }

    private void startSource() throws IOException {
        source.setRelayAddress(pods.freeAddress());
        source.setSlots(SLOTS);
        String directives = "protected-mode no\nrepl-diskless-sync-delay 0\nuser %s on +@all >%s"
                .formatted(Owner.REPLICATION.user(), LocalPods.USERS.internal().of(Owner.REPLICATION));
        for (int shard = 0; shard < SLOTS.size(); shard++) {
            int port = Following.relayPort(shard);
            servers.add(new ConfiguredRedis(directory, source.getRelayAddress(), port, directives));
        }
    }

    private void write(String value) {
        patiently().untilAsserted(() -> {
            for (int shard = 0; shard < KEYS.size(); shard++) {
                try (Jedis jedis = new Jedis(source.getRelayAddress(), Following.relayPort(shard))) {
                    jedis.set(KEYS.get(shard), value);
                }
            }
        });
    }

    private void awaitCopy(String value) {
        reconcileUntil(seen -> {
            assertThat(seen.health().shortcomings()).isEmpty();
            assertThat(seen.plan().steps()).allMatch(PlaceholdersIT::isLabel);
            for (int i = 0; i < PODS.size(); i++) {
                try (Jedis jedis = open(PODS.get(i))) {
                    jedis.readonly();
                    assertThat(jedis.get(KEYS.get(i % 2))).isEqualTo(value);
                }
            }
        });
    }

    private void reconcileUntil(Consumer<ClusterObservation> assertion) {
        patiently().untilAsserted(() -> assertion.accept(reconcile()));
    }

    private ClusterObservation reconcile() {
        ClusterObservation seen = observe();
        for (Step step : seen.plan().steps()) {
            if (step instanceof ReplacePod replace) {
                pods.stop(replace.node().pod());
                pods.start(replace.node().pod());
            } else if (!isLabel(step)) {
                executor.execute(step, credentials);
            }
        }
        return seen;
    }

    private static boolean isLabel(Step step) {
        return step.describe().startsWith("Label");
    }

    private ClusterObservation observe() {
        return ShardedObservation.of(
                cluster,
                observer.observeShards(credentials, pods.refs(false), new ObservedNodeConfig(List.of(), false, false)),
                ClusterSpec.dataPods(cluster),
                false);
    }

    private Jedis open(String pod) {
        return connections.redis(pods.ip(pod), credentials);
    }

    private static ConditionFactory patiently() {
        return eventually().ignoreExceptionsInstanceOf(JedisException.class);
    }
}
