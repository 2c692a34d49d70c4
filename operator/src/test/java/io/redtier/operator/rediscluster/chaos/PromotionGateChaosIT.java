package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.Labels;
import io.redtier.operator.externalredis.ForeignServers;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.SourceUnderTest;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** A RedisCluster that lacks data of its source is not promoted, also after restarts have reset Redis's counters. */
@ExtendWith(Arena.Provider.class)
@Slow
class PromotionGateChaosIT {

    private static final String SENTINEL = """
            mode: Sentinel
            version: "7.0"
            replicas: 1
            memory: {maxMemory: 64Mi, policy: noeviction}
            source: {externalRedis: legacy%s}
            """;

    private static final String SHARDS = """
            mode: Cluster
            version: "7.0"
            shards: 3
            replicas: 0
            memory: {maxMemory: %s}
            persistence: {mode: Snapshot, size: 100Mi, reclaimPolicy: Delete}
            config: {replica-ignore-maxmemory: "%s"}
            source: {externalRedis: legacy%s}
            """;

    private final Arena arena;

    @TempDir
    Path directory;

    PromotionGateChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void aSkippedCommandBlocksThePromotionUntilAllNodesHaveCopiedTheSourceAgain() {
        try (ForeignServers servers = new ForeignServers(directory);
                ClusterUnderTest shop = arena.shop("skipping", Mode.Sentinel, SENTINEL.formatted(""))) {
            RedisProcess redis =
                    servers.redis("--repl-diskless-sync-delay", "0", "--rename-command", "APPEND", "EXTEND");
            SourceUnderTest source = new SourceUnderTest(shop);
            source.standalone(redis.host(), true);
            shop.awaitCondition("CopyIntact", "True", "NoErrors");
            try (Jedis jedis = redis.connect()) {
                jedis.set("other", "key");
                jedis.sendCommand(() -> "EXTEND".getBytes(StandardCharsets.US_ASCII), "log", "entry");
            }
            shop.awaitCondition("CopyIntact", "False", "CopyDiverged");

            // Each node copies the other one, so no process that has counted the error remains.
            for (String pod : List.of("shop-1", "shop-0")) {
                awaitInSync(shop, 2);
                replaceWithoutOperator(shop, pod);
            }
            awaitInSync(shop, 2);
            shop.apply(SENTINEL.formatted(", promote: StopWrites"));
            shop.awaitCondition("Promoted", "False", "CopyDiverged");

            replaceWithoutOperator(shop, "shop-0", "shop-1");
            source.awaitPhase(SourcePhase.Promoted);
            eventually("the primary has the skipped write", () -> {
                try (Jedis primary = shop.connect("shop")) {
                    assertThat(primary.get("log")).isEqualTo("entry");
                }
            });
        }
    }

    @Test
    void shardsThatHaveEvictedKeysArePromotedOnlyByForce() {
        String stopWrites = ", promote: StopWrites";
        try (SourceCluster source = new SourceCluster(directory);
                RedisClusterClient app = source.client();
                ClusterUnderTest shop = arena.shop("evicting", Mode.Cluster, SHARDS.formatted("64Mi", "yes", ""))) {
            for (int i = 0; i < 100; i++) {
                app.setrange("{a}" + i, 100_000, "x");
            }
            shop.client().resourceList(source.manifests(shop.namespace())).serverSideApply();
            shop.awaitCondition("CopyFits", "True", "EnoughMemory");
            shop.apply(SHARDS.formatted("64Mi", "yes", stopWrites));
            shop.awaitCondition("Promoted", "False", "SettingsNeedApproval");
            shop.apply(SHARDS.formatted("8Mi", "yes", stopWrites));
            shop.awaitCondition("Promoted", "False", "CopyTooLarge");
            shop.apply(SHARDS.formatted("8Mi", "no", stopWrites));
            shop.awaitCondition("CopyIntact", "False", "CopyDiverged");

            shop.apply(SHARDS.formatted("64Mi", "no", ""));
            shop.awaitCondition("CopyFits", "True", "EnoughMemory");
            replaceWithoutOperator(shop, "shop-0", "shop-1");
            awaitInSync(shop, 2);
            shop.apply(SHARDS.formatted("64Mi", "no", ", promote: Force"));
            shop.awaitCondition("Promoted", "True", "Forced");
            assertThat(shop.condition("Promoted").orElseThrow().getMessage())
                    .contains("lacks keys that shop-1 evicted", "can evict keys that the source keeps");
        }
    }

    private static void awaitInSync(ClusterUnderTest shop, int pods) {
        eventually(
                "every Redis node is in sync",
                () -> assertThat(shop.status().getNodes()).hasSize(pods).allSatisfy(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        assertThat(jedis.info("replication")).contains("master_link_status:up");
                    }
                }));
    }

    private void replaceWithoutOperator(ClusterUnderTest shop, String... names) {
        List<String> old = shop.pods(Labels.REDIS).stream()
                .filter(pod -> List.of(names).contains(pod.getMetadata().getName()))
                .map(pod -> pod.getMetadata().getUid())
                .toList();
        arena.operator().leave();
        try {
            var pods = shop.client().pods().inNamespace(shop.namespace());
            List.of(names).forEach(name -> pods.withName(name).delete());
            eventually("the pods are gone", () -> assertThat(pods.list().getItems())
                    .noneMatch(pod -> old.contains(pod.getMetadata().getUid())));
        } finally {
            arena.operator().comeBack();
        }
    }
}
