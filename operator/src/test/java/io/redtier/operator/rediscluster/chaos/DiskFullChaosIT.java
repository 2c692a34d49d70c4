package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A primary that can't write to its disk refuses writes. Sentinels take that for a failure and promote a replica; in the other
 * modes writes are refused until there is space again. The pod then restarts, and must be able to load its append-only file.
 */
@ExtendWith(Arena.Provider.class)
class DiskFullChaosIT {

    private final Arena arena;

    DiskFullChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> allModes() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Standalone, Mode.Cluster);
    }

    @ParameterizedTest
    @MethodSource("allModes")
    @Slow
    void theDiskOfThePrimaryIsFullAndFreeAgain(Mode mode) {
        String spec = mode.inMemory()
                + "persistence: {mode: AppendOnly, size: 20Mi, storageClassName: limited, reclaimPolicy: Delete}\n";
        try (ClusterUnderTest shop = arena.shop("disk", mode, spec)) {
            Trial.run(shop, mode, Fault.DiskFull, () -> {
                NodeStatus primary = Mode.primary(shop);
                String claim = "data-" + primary.getPod();
                rewriteAppendOnlyFile(shop, primary);
                arena.faults().fillDisk(shop.namespace(), claim);
                try {
                    eventually("the primary refuses writes").until(() -> refusesWrites(shop, primary));
                    if (mode == Mode.Sentinel) {
                        CrashChaosIT.awaitReplaced(shop, primary);
                        CrashChaosIT.awaitRole(shop, primary, NodeRole.Replica);
                    } else {
                        eventually("its pod is not ready").until(() -> shop.status().getNodes().stream()
                                .filter(node -> node.getPod().equals(primary.getPod()))
                                .noneMatch(NodeStatus::getReady));
                    }
                } finally {
                    arena.faults().freeDisk(shop.namespace(), claim);
                }
                restartWhenReady(shop, primary.getPod());
            });
        }
    }

    /** Only a file that a rewrite has opened gets a hole. */
    private static void rewriteAppendOnlyFile(ClusterUnderTest shop, NodeStatus node) {
        try (Jedis jedis = shop.connectTo(node)) {
            jedis.bgrewriteaof();
            eventually("the rewrite has finished")
                    .until(() -> jedis.info("persistence"), info -> info.contains("aof_rewrite_in_progress:0"));
        }
    }

    /** Ready promises that the pod starts from its own volume, without a failed start. */
    private static void restartWhenReady(ClusterUnderTest shop, String name) {
        shop.awaitHealthy();
        PodResource pod = shop.client().pods().inNamespace(shop.namespace()).withName(name);
        String uid = pod.get().getMetadata().getUid();
        pod.delete();
        Pod restarted = eventually("the new pod is ready or has crashed")
                .until(
                        pod::get,
                        now -> now != null
                                && !now.getMetadata().getUid().equals(uid)
                                && (Readiness.isPodReady(now) || hasCrashed(now)));
        assertThat(hasCrashed(restarted)).as("%s", restarted.getStatus()).isFalse();
    }

    private static boolean hasCrashed(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getContainerStatuses().stream().anyMatch(status -> status.getRestartCount() > 0);
    }

    /** As PING does then, too. */
    private static boolean refusesWrites(ClusterUnderTest shop, NodeStatus node) {
        try (Jedis jedis = shop.connectTo(node)) {
            jedis.ping();
            return false;
        } catch (JedisDataException e) {
            return e.getMessage().startsWith("MISCONF") || e.getMessage().startsWith("MASTERDOWN");
        }
    }
}
