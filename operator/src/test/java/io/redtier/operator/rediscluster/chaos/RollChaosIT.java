package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All pods are replaced because somebody asked for it: nothing that was acknowledged may be lost, whether or not the
 * operator dies.
 */
@ExtendWith(Arena.Provider.class)
class RollChaosIT {

    /** Changes the pod template, so that every pod has to be replaced. */
    private static final String OTHER_TEMPLATE =
            "podTemplate: {metadata: {annotations: {example.com/revision: \"2\"}}}\n";

    private static final Duration ROLL = LIMIT.multipliedBy(3);

    private final Arena arena;

    RollChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> withReplicas() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Cluster);
    }

    @ParameterizedTest
    @MethodSource("withReplicas")
    void rollingRestart(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("roll", mode, mode.inMemory())) {
            Trial.run(shop, mode, Fault.RollingRestart, () -> {
                Set<String> before = uids(shop);
                shop.apply(mode.inMemory() + OTHER_TEMPLATE);
                awaitReplaced(shop, before);
            });
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"Sentinel", "Cluster"})
    @Slow
    void rollingRestartWithASlowReplica(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("slow", mode, mode.inMemory())) {
            shop.awaitHealthy();
            NodeStatus replica = shop.status().getNodes().stream()
                    .filter(node -> node.getRole() == NodeRole.Replica)
                    .findFirst()
                    .orElseThrow();
            try (SlowPod slow = new SlowPod(arena.kubernetes(), shop.namespace(), replica.getPod())) {
                Trial.run(shop, mode, Fault.RollingRestartWithSlowReplica, () -> {
                    Set<String> before = uids(shop);
                    shop.apply(mode.inMemory() + OTHER_TEMPLATE);
                    awaitReplaced(shop, before);
                    shop.awaitHealthy(Trial.RECOVERY);
                    // The slow pod may be the primary now, from which every key is read back.
                    slow.end();
                });
                assertThat(slow.turns())
                        .as("times that the replica was stopped")
                        .isPositive();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"Sentinel", "Cluster"})
    @Slow
    void operatorKilledInARollingRestart(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("roll-killed", mode, mode.inMemory())) {
            Trial.run(shop, mode, Fault.OperatorKilledInRollingRestart, () -> {
                Set<String> before = uids(shop);
                shop.apply(mode.inMemory() + OTHER_TEMPLATE);
                eventually("the first pod of " + shop.namespace() + " is replaced")
                        .until(() -> !uids(shop).equals(before));
                arena.operator().kill();
                awaitReplaced(shop, before);
            });
        }
    }

    /**
     * After the new primary was promoted and before the old one follows it: writes wait for an operator that is gone.
     */
    @Test
    @Slow
    void operatorKilledInAPlannedFailover() {
        Mode mode = Mode.Sentinel;
        try (ClusterUnderTest shop = arena.shop("failover-killed", mode, mode.inMemory())) {
            Trial.run(shop, mode, Fault.OperatorKilledInPlannedFailover, () -> {
                Set<String> before = uids(shop);
                String primary = shop.status().getCurrentPrimary();
                shop.apply(mode.inMemory() + OTHER_TEMPLATE);
                eventually("the Service of " + shop.namespace() + " leaves " + primary)
                        .atMost(ROLL)
                        .pollInterval(Duration.ofMillis(5))
                        .until(() -> !Labels.PRIMARY.equals(shop.role(primary)));
                arena.operator().kill();
                awaitReplaced(shop, before);
            });
        }
    }

    static Set<String> uids(ClusterUnderTest shop) {
        return shop.pods(Labels.REDIS).stream()
                .map(Pod::getMetadata)
                .map(metadata -> metadata.getUid())
                .collect(Collectors.toSet());
    }

    static void awaitReplaced(ClusterUnderTest shop, Set<String> before) {
        awaitReplaced(shop, before, before.size());
    }

    /** Waits until there are {@code count} data pods and none of the previous ones. */
    static void awaitReplaced(ClusterUnderTest shop, Set<String> before, int count) {
        eventually("every pod of " + shop.namespace() + " is a new one")
                .atMost(ROLL)
                .untilAsserted(() -> assertThat(uids(shop)).hasSize(count).doesNotContainAnyElementsOf(before));
    }
}
