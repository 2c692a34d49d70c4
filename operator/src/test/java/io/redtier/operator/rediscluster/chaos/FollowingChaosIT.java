package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.Labels;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.SourceUnderTest;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** RedisClusters in Standalone and Sentinel mode follow a real source through failures on both sides. */
@ExtendWith(Arena.Provider.class)
@Slow
class FollowingChaosIT {

    private static final int KEYS = 200;

    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: 1
            memory: {maxMemory: 64Mi, policy: noeviction}
            resources: {limits: {memory: %s}}
            source: {externalRedis: legacy%s}
            """;

    private static final String STANDBY = """
            mode: Standalone
            version: "7.0"
            memory: {maxMemory: 64Mi, policy: noeviction}
            tls: {enabled: true}
            persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Retain}
            source: {externalRedis: legacy%s}
            """;

    private final Arena arena;

    @TempDir
    Path directory;

    FollowingChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void aMigrationSurvivesRestartsARolloutAndASourceFailoverAndLosesNoWrite() {
        try (ForeignServers servers = new ForeignServers(directory);
                ClusterUnderTest shop =
                        arena.shop("following", Mode.Sentinel, SENTINEL.formatted("200Mi", ", dryRun: true"))) {
            RedisProcess first = fill(servers.redis("--masterauth", ForeignServers.PASSWORD));
            RedisProcess second = servers.replicaOf(first);
            String sentinel = servers.sentinel(first);
            SourceUnderTest source = new SourceUnderTest(shop);
            source.sentinel(sentinel);
            source.awaitPhase(SourcePhase.Checked);

            // The remedy for a failed check changes the template of pods that are not ready.
            shop.apply(SENTINEL.formatted("195Mi", ""));
            awaitReplicated(source, first, "copied");

            servers.awaitKnown(sentinel, second);
            first.close();
            awaitReplicated(source, second, "after the source's failover");

            shop.apply(SENTINEL.formatted("190Mi", ""));
            shop.awaitEvents("PodRestarted");
            eventually(
                    "all Redis pods have the new limit",
                    () -> assertThat(shop.pods(Labels.REDIS)).hasSize(2).allMatch(pod -> pod.getSpec()
                            .getContainers()
                            .get(0)
                            .getResources()
                            .getLimits()
                            .toString()
                            .contains("190Mi")));
            awaitReplicated(source, second, "after the rollout");

            withoutOperator(() -> {
                replacePods(shop, "shop-0", "shop-1", "shop-relay-");
                eventually(
                        "restarted pods reject writes",
                        () -> onEachNode(shop, node -> assertThatThrownBy(() -> node.set("early", "1"))
                                .hasMessageContaining("READONLY")));
            });
            awaitReplicated(source, second, "with a new operator");

            List<String> pods = uids(shop.pods(Labels.REDIS));
            CompletableFuture<Long> acknowledged = CompletableFuture.supplyAsync(
                    () -> countUntilRejected(second), Thread.ofPlatform().daemon()::start);
            shop.apply(SENTINEL.formatted("190Mi", ", promote: StopWrites"));
            source.awaitPhase(SourcePhase.Promoted);
            shop.awaitHealthy();
            assertThat(uids(shop.pods(Labels.REDIS))).containsExactlyInAnyOrderElementsOf(pods);
            try (Jedis primary = shop.connect("shop")) {
                assertThat(primary.incr("counter")).isEqualTo(acknowledged.join() + 1);
                assertThat(primary.waitReplicas(1, 10_000)).isEqualTo(1);
            }

            String promoted = shop.status().getCurrentPrimary();
            withoutOperator(() -> resource(shop)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"source\": null}}"));
            shop.kill(promoted);
            eventually("the sentinels fail over", () -> assertThat(shop.status().getCurrentPrimary())
                    .isNotNull()
                    .isNotEqualTo(promoted));
            source.awaitPhase(SourcePhase.Promoted);
            shop.awaitHealthy();
            shop.awaitData(KEYS);
            onEachNode(
                    shop, node -> assertThat(node.get("counter")).isEqualTo(String.valueOf(acknowledged.join() + 1)));
        }
    }

    @Test
    void aStandbyKeepsItsCopyUntilAnEmptyResyncIsApprovedAndIsPromotedByForce() {
        try (ForeignServers servers = new ForeignServers(directory);
                ClusterUnderTest shop = arena.shop("following", Mode.Standalone, STANDBY.formatted(""))) {
            RedisProcess full = fill(servers.redis("--repl-diskless-sync-delay", "0"));
            SourceUnderTest source = new SourceUnderTest(shop);
            source.standalone(full.host(), true);
            source.awaitPhase(SourcePhase.Following);
            awaitReplicated(source, full, "copied");

            source.standalone(full.host(), false);
            shop.awaitCondition("Following", "False", "SourceNotAllowed");
            eventually("the relay is stopped", () -> assertThat(source.relay()).isNull());

            // A new relay, and a Redis node whose append-only file has no replication history, meet an empty source.
            RedisProcess empty = servers.redis("--repl-diskless-sync-delay", "0");
            replacePods(shop, "shop-0");
            source.standalone(empty.host(), true);
            shop.awaitCondition("Following", "False", "ResyncNeedsApproval");
            shop.awaitData(KEYS);
            approve(shop, "Following");
            eventually(
                    "the copy is replaced",
                    () -> onEachNode(shop, node -> assertThat(node.dbSize()).isZero()));
            awaitReplicated(source, fill(empty), "refilled");

            empty.close();
            shop.awaitCondition("Following", "False", "SourceUnreachable");
            eventually(
                    "the lag grows",
                    () -> assertThat(shop.status().getSource().getLagSeconds()).isGreaterThan(15));
            assertThat(shop.status().getNodes()).as("the copy stays readable").allMatch(node -> node.getReady());

            replacePods(shop, "shop-0");
            shop.apply(STANDBY.formatted(", promote: Force"));
            shop.awaitCondition("Promoted", "True", "Forced");
            assertThat(shop.condition("Promoted").orElseThrow().getMessage()).contains("may be lost");
            shop.awaitHealthy();
            shop.awaitData(KEYS);
            shop.write(KEYS + 1, 0);

            // GitOps creates the RedisCluster again, with its old spec and on its old volume.
            source.standalone(fill(servers.redis()).host(), true);
            resource(shop).delete();
            eventually("the pods are gone", () -> assertThat(shop.pods(Labels.REDIS))
                    .isEmpty());
            eventually("the objects are gone", () -> assertThat(shop.client()
                            .configMaps()
                            .inNamespace(shop.namespace())
                            .withName("shop-source")
                            .get())
                    .isNull());
            shop.apply(STANDBY.formatted(""));
            shop.awaitCondition("SourceCompatible", "False", "TargetNotEmpty");
            assertThat(source.relay()).isNull();
            shop.awaitData(KEYS + 1);
        }
    }

    private static Resource<RedisCluster> resource(ClusterUnderTest shop) {
        return shop.client()
                .resources(RedisCluster.class)
                .inNamespace(shop.namespace())
                .withName("shop");
    }

    private static RedisProcess fill(RedisProcess redis) {
        try (Jedis jedis = redis.connect()) {
            IntStream.range(0, KEYS).forEach(i -> jedis.set("key-" + i, "value-" + i));
        }
        return redis;
    }

    /** Returns the last value of the counter that the server acknowledged. */
    private static long countUntilRejected(RedisProcess redis) {
        long acknowledged = 0;
        try (Jedis jedis = redis.connect()) {
            while (true) {
                acknowledged = jedis.incr("counter");
                LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
            }
        } catch (JedisException e) {
            return acknowledged;
        }
    }

    private static void awaitReplicated(SourceUnderTest source, RedisProcess primary, String marker) {
        eventually("the source accepts writes", () -> {
            try (Jedis jedis = primary.connect()) {
                jedis.set("marker", marker);
            }
        });
        eventually(
                "every Redis node has the marker: " + marker,
                () -> onEachNode(source.shop(), node -> assertThat(node.get("marker"))
                        .as("%s", source.shop().status().getConditions())
                        .isEqualTo(marker)));
        source.awaitPhase(SourcePhase.Following);
        source.shop().awaitData(KEYS);
    }

    private static void approve(ClusterUnderTest shop, String condition) {
        String message = shop.condition(condition).orElseThrow().getMessage();
        shop.annotate("redtier.io/approve", message.substring(message.lastIndexOf('=') + 1));
    }

    private void withoutOperator(Runnable action) {
        arena.operator().leave();
        try {
            action.run();
        } finally {
            arena.operator().comeBack();
        }
    }

    private static void onEachNode(ClusterUnderTest shop, Consumer<Jedis> check) {
        assertThat(shop.status().getNodes()).isNotEmpty();
        assertThat(shop.pods(Labels.REDIS))
                .hasSameSizeAs(shop.status().getNodes())
                .allSatisfy(pod -> {
                    assertThat(pod.getStatus()).isNotNull();
                    assertThat(pod.getStatus().getPodIP()).isNotNull();
                    try (Jedis jedis = new Jedis(
                            new HostAndPort(pod.getStatus().getPodIP(), 6379),
                            shop.configuration()
                                    .password(shop.administratorPassword())
                                    .build())) {
                        check.accept(jedis);
                    }
                });
    }

    private static void replacePods(ClusterUnderTest shop, String... prefixes) {
        var pods = shop.client().pods().inNamespace(shop.namespace());
        List<Pod> old = pods.list().getItems().stream()
                .filter(pod ->
                        List.of(prefixes).stream().anyMatch(pod.getMetadata().getName()::startsWith))
                .toList();
        assertThat(old).hasSameSizeAs(prefixes);
        old.forEach(pod -> pods.withName(pod.getMetadata().getName()).delete());
        eventually("the pods are gone", () -> assertThat(uids(pods.list().getItems()))
                .noneMatch(uids(old)::contains));
    }

    private static List<String> uids(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getUid()).toList();
    }
}
