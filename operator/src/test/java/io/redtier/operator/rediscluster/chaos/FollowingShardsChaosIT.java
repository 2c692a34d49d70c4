package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.sharding.Slots;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisMovedDataException;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * A RedisCluster in Cluster mode on the {@link io.redtier.devcluster.EmbeddedCluster} follows a real Redis Cluster through
 * failures on both sides, and is promoted.
 */
@ExtendWith(Arena.Provider.class)
@Slow
class FollowingShardsChaosIT {

    private static final String SPEC = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: %s
            cluster: {nodeTimeout: 3s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            source: {externalRedis: legacy}
            """;

    /** One key of each shard of the source. */
    private static final List<String> MARKERS = List.of("b", "a");

    /** Holds none of the test's keys. */
    private static final int EMPTY_SLOT = 0;

    private final Arena arena;
    private final Map<String, String> acknowledged = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    FollowingShardsChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void aMigrationLosesNoWriteThroughRestartsAndASourceFailoverAndThenScales() {
        String spec = SPEC.formatted(1);
        AtomicBoolean finished = new AtomicBoolean();
        try (SourceCluster source = new SourceCluster(directory);
                RedisClusterClient app = source.client();
                ClusterUnderTest shop = follow("migrating", spec, source, app)) {
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    () -> writeUntil(finished, app), Thread.ofPlatform().daemon()::start);
            try {
                awaitFollowing(shop, app, "copied", 4);
                try (Jedis jedis = connect(shop, pod(shop, "shop-0"))) {
                    assertThatThrownBy(() -> jedis.set("b", "early")).isInstanceOf(JedisMovedDataException.class);
                }

                arena.operator().leave();
                try {
                    source.switchOver();
                    replacePods(shop, "shop-0", "shop-relay-");
                    awaitReplicated(shop, app, "without an operator", 4);
                } finally {
                    arena.operator().comeBack();
                }
                shop.annotate("redtier.io/rotate-passwords", "1");
                shop.awaitEvents("PasswordsRotated");
                arena.faults().kill(shop.namespace(), "shop-1");
                replacePods(shop, "shop-relay-"); // the other Redis nodes must log in with the new password
                awaitFollowing(shop, app, "with a new operator", 4);

                shop.apply(spec.replace("legacy}", "legacy, promote: StopWrites}"));
                awaitPhase(shop, SourcePhase.Promoted);
                assertThatThrownBy(() -> app.set("b", "late")).hasMessageContaining("NOREPLICAS");
            } finally {
                finished.set(true);
                writer.join();
            }
            assertScaledWithAllWrites(shop, 6);
        }
    }

    @Test
    void aStandbyStopsWhenSlotsMoveAndIsPromotedFromItsVolumesAfterTheSourceIsLost() {
        String spec = SPEC.formatted(0) + """
                tls: {enabled: true}
                persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}
                """;
        try (SourceCluster source = new SourceCluster(directory);
                RedisClusterClient app = source.client();
                ClusterUnderTest shop = follow("standby", spec, source, app)) {
            awaitFollowing(shop, app, "copied", 2);

            source.moveSlot(EMPTY_SLOT, 1);
            shop.awaitCondition("Following", "False", "SlotsChanged");
            source.moveSlot(EMPTY_SLOT, 0);
            awaitFollowing(shop, app, "moved back", 2);

            source.kill();
            replacePods(shop, "shop-0", "shop-1");
            shop.apply(spec.replace("legacy}", "legacy, promote: Force}"));
            awaitPhase(shop, SourcePhase.Promoted);
            assertScaledWithAllWrites(shop, 3);
        }
    }

    private ClusterUnderTest follow(String name, String spec, SourceCluster source, RedisClusterClient app) {
        IntStream.range(0, 1000)
                .mapToObj(i -> "before-" + i)
                .filter(key -> JedisClusterCRC16.getSlot(key) != EMPTY_SLOT)
                .forEach(key -> write(app, key));
        ClusterUnderTest shop = arena.shop(name, Mode.Cluster, spec);
        shop.client().resourceList(source.manifests(shop.namespace())).serverSideApply();
        return shop;
    }

    private void write(RedisClusterClient app, String key) {
        app.set(key, "value of " + key);
        acknowledged.put(key, "value of " + key);
    }

    private void writeUntil(AtomicBoolean finished, RedisClusterClient app) {
        for (int i = 0; !finished.get(); i++) {
            try {
                write(app, "during-" + i);
            } catch (JedisException e) {
                acknowledged.remove("during-" + i); // the write may or may not have happened
            }
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    private static void awaitFollowing(ClusterUnderTest shop, RedisClusterClient app, String marker, int pods) {
        awaitPhase(shop, SourcePhase.Following);
        assertThat(shop.status().getSource().getSlots()).isEqualTo(SourceCluster.SLOTS);
        awaitReplicated(shop, app, marker, pods);
    }

    /** Writes {@code marker} to both shards of the source, and waits until every pod has it. */
    private static void awaitReplicated(ClusterUnderTest shop, RedisClusterClient app, String marker, int pods) {
        eventually("the source accepts writes", () -> MARKERS.forEach(key -> app.set(key, marker)));
        eventually("every pod has the value " + marker, () -> {
            assertThat(shop.pods(Labels.REDIS)).hasSize(pods);
            for (int i = 0; i < pods; i++) {
                try (Jedis jedis = connect(shop, pod(shop, "shop-" + i))) {
                    jedis.readonly();
                    assertThat(jedis.get(MARKERS.get(i % 2))).as("shop-%d", i).isEqualTo(marker);
                }
            }
        });
    }

    private static void awaitPhase(ClusterUnderTest shop, SourcePhase phase) {
        eventually("the phase is " + phase, () -> assertThat(shop.status().getSource())
                .as("%s", shop.status().getConditions())
                .isNotNull()
                .satisfies(source -> assertThat(source.getPhase()).isEqualTo(phase)));
    }

    private static void replacePods(ClusterUnderTest shop, String... prefixes) {
        var pods = shop.client().pods().inNamespace(shop.namespace());
        List<Pod> old = pods.list().getItems().stream()
                .filter(pod ->
                        List.of(prefixes).stream().anyMatch(pod.getMetadata().getName()::startsWith))
                .toList();
        assertThat(old).hasSameSizeAs(prefixes);
        old.forEach(pod -> pods.withName(pod.getMetadata().getName()).delete());
        eventually("the pods are gone", () -> assertThat(pods.list().getItems())
                .extracting(pod -> pod.getMetadata().getUid())
                .doesNotContainAnyElementsOf(
                        old.stream().map(pod -> pod.getMetadata().getUid()).toList()));
    }

    private void assertScaledWithAllWrites(ClusterUnderTest shop, int pods) {
        eventually("three shards own the slots evenly", () -> assertThat(
                        shop.status().getNodes())
                .hasSize(pods)
                .map(NodeStatus::getSlots)
                .filteredOn(slots -> slots != null)
                .hasSize(3)
                .allMatch(slots -> Slots.parseAll(slots).count() >= Slots.COUNT / 3));
        shop.awaitHealthy();
        try (RedisClusterClient client = RedisClusterClient.builder()
                .nodes(Set.of(address(pod(shop, "shop-0"))))
                .clientConfig(shop.configuration()
                        .password(shop.administratorPassword())
                        .build())
                .build()) {
            assertThat(acknowledged.keySet())
                    .as("acknowledged writes")
                    .allMatch(key -> acknowledged.get(key).equals(client.get(key)));
            MARKERS.forEach(key -> client.set(key, "promoted"));
        }
        assertThat(shop.pods(Labels.REDIS)).allSatisfy(pod -> {
            try (Jedis jedis = connect(shop, pod)) {
                assertThat(jedis.configGet("cluster-node-timeout")).containsValue("3000");
                eventually(
                        "the placeholders are forgotten",
                        () -> assertThat(jedis.clusterNodes().lines()).hasSize(pods));
            }
        });
    }

    private static Pod pod(ClusterUnderTest shop, String name) {
        return shop.pods(Labels.REDIS).stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .filter(pod -> pod.getStatus() != null && pod.getStatus().getPodIP() != null)
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " has no address"));
    }

    private static HostAndPort address(Pod pod) {
        return new HostAndPort(pod.getStatus().getPodIP(), 6379);
    }

    private static Jedis connect(ClusterUnderTest shop, Pod pod) {
        return new Jedis(
                address(pod),
                shop.configuration().password(shop.administratorPassword()).build());
    }
}
