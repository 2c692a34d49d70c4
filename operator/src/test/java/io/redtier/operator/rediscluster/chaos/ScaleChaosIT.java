package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replicas come and go because somebody asked for it: nothing that was acknowledged may be lost, whether or not the
 * operator dies.
 */
@ExtendWith(Arena.Provider.class)
class ScaleChaosIT {

    private static final Duration SCALE = LIMIT.multipliedBy(3);

    private final Arena arena;

    ScaleChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> sentinelFirst() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Cluster);
    }

    @ParameterizedTest
    @MethodSource("sentinelFirst")
    void replicasScaled(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("scale", mode, mode.inMemory())) {
            Trial.run(shop, mode, Fault.ReplicasScaled, () -> {
                int before = shop.pods(Labels.REDIS).size();
                shop.scale(mode.replicas() + 1);
                awaitGrown(shop, before);
                shop.awaitHealthy();
                shop.scale(mode.replicas());
                awaitPods(shop, before);
            });
        }
    }

    @ParameterizedTest
    @MethodSource("sentinelFirst")
    @Slow
    void operatorKilledInAScaleOut(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("out-killed", mode, mode.inMemory())) {
            Trial.run(shop, mode, Fault.OperatorKilledInScaleOut, () -> {
                int before = shop.pods(Labels.REDIS).size();
                shop.apply(mode.inMemory(1));
                awaitGrown(shop, before);
                arena.operator().kill();
                awaitReplicas(shop, mode.replicas() + 1);
            });
        }
    }

    @ParameterizedTest
    @MethodSource("sentinelFirst")
    @Slow
    void operatorKilledInAScaleIn(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("in-killed", mode, mode.inMemory(1))) {
            shop.awaitHealthy();
            Trial.run(shop, mode, Fault.OperatorKilledInScaleIn, () -> {
                int before = shop.pods(Labels.REDIS).size();
                shop.apply(mode.inMemory());
                arena.operator().kill();
                awaitPods(shop, before - (mode == Mode.Cluster ? Mode.SHARDS : 1));
                awaitReplicas(shop, mode.replicas());
            });
        }
    }

    private static void awaitGrown(ClusterUnderTest shop, int before) {
        eventually("there are more pods in " + shop.namespace())
                .until(() -> shop.pods(Labels.REDIS).size(), count -> count > before);
    }

    static void awaitPods(ClusterUnderTest shop, int count) {
        eventually("there are " + count + " pods in " + shop.namespace())
                .atMost(SCALE)
                .untilAsserted(() -> assertThat(shop.pods(Labels.REDIS)).hasSize(count));
    }

    private static void awaitReplicas(ClusterUnderTest shop, int count) {
        eventually("the status of " + shop.namespace() + " shows " + count + " replicas")
                .atMost(SCALE)
                .until(() -> shop.status().getReadyReplicas(), Integer.valueOf(count)::equals);
    }
}
