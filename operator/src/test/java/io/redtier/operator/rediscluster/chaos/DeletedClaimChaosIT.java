package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.load.Writer;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** All PersistentVolumeClaims of a running RedisCluster are deleted. */
@ExtendWith(Arena.Provider.class)
@Slow
class DeletedClaimChaosIT {

    private final Arena arena;

    DeletedClaimChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void restartsTheOnlyCopyOnlyAfterAnApproval() {
        try (ClusterUnderTest shop = arena.shop("claim-standalone", Mode.Standalone, Mode.Standalone.onDisk())) {
            shop.awaitHealthy();
            shop.write(10, 0);

            deleteClaims(shop);
            shop.awaitEvents("ClaimDeleted");
            shop.awaitCondition("Degraded", "True", "ClaimDeleted");
            assertThat(shop.status().getPhase()).isEqualTo(Phase.Degraded);

            shop.apply(Mode.Standalone.onDisk() + "resources: {limits: {memory: 300Mi}}\n");
            shop.awaitCondition("ConfigurationApplied", "False", "RestartNeedsApproval");
            shop.awaitData(10);

            Matcher approval = Pattern.compile("approve=(\\w+)")
                    .matcher(shop.condition("VolumesDurable").orElseThrow().getMessage());
            assertThat(approval.find()).isTrue();
            shop.annotate("redtier.io/approve", approval.group(1));
            shop.awaitApplied();
            assertThat(shop.condition("VolumesDurable")).isEmpty();
            try (Jedis redis = shop.connect("shop")) {
                assertThat(redis.dbSize()).isZero();
            }
        }
    }

    @Test
    void replacesAllVolumesInSentinelMode() {
        try (ClusterUnderTest shop = arena.shop("claim-sentinel", Mode.Sentinel, Mode.Sentinel.onDisk(-1))) {
            shop.awaitHealthy();
            Writer writer = write(shop, Mode.Sentinel);

            deleteClaims(shop);

            awaitNewVolumes(shop);
            assertThat(writer.readBack().lost()).isEmpty();
        }
    }

    @Test
    void replacesAllVolumesInClusterModeBeforeTheReplicasAreRemoved() {
        try (ClusterUnderTest shop = arena.shop("claim-cluster", Mode.Cluster, Mode.Cluster.onDisk())) {
            shop.awaitHealthy();
            Writer writer = write(shop, Mode.Cluster);

            deleteClaims(shop);
            shop.awaitEvents("ReplacingVolumes");
            shop.apply(Mode.Cluster.onDisk(-1));

            awaitNewVolumes(shop);
            eventually("the replicas are removed")
                    .until(() -> shop.pods("redis").size(), count -> count == Mode.SHARDS);
            assertThat(shop.client()
                            .v1()
                            .events()
                            .inNamespace(shop.namespace())
                            .list()
                            .getItems())
                    .noneMatch(event -> "ClaimDeleted".equals(event.getReason()));
            assertThat(writer.readBack().lost()).isEmpty();
        }
    }

    private static Writer write(ClusterUnderTest shop, Mode mode) {
        Writer writer = new Writer(mode.entrance(shop), "before-", true);
        writer.writeUntil(() -> writer.count() >= 100);
        return writer;
    }

    private static void awaitNewVolumes(ClusterUnderTest shop) {
        eventually("no claim is being deleted").untilAsserted(() -> assertThat(shop.claims())
                .as("%s", shop.status().getConditions())
                .noneMatch(PersistentVolumeClaim::isMarkedForDeletion));
        shop.awaitApplied();
    }

    private static void deleteClaims(ClusterUnderTest shop) {
        shop.claims().forEach(claim -> shop.client().resource(claim).delete());
    }
}
