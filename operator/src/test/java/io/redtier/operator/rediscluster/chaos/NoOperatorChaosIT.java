package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Redis fails over by itself: clients that ask it who leads go on without any operator, and the next one adopts what it
 * finds.
 */
@ExtendWith(Arena.Provider.class)
class NoOperatorChaosIT {

    private final Arena arena;

    NoOperatorChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> withReplicas() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Cluster);
    }

    @ParameterizedTest
    @MethodSource("withReplicas")
    void clientsGoOnWhenThePrimaryIsKilled(Mode mode) {
        try (ClusterUnderTest shop = arena.shop("alone", mode, mode.inMemory())) {
            Trial trial = Trial.withoutService(shop, mode);
            trial.run(Fault.PrimaryKilledWithoutOperator, () -> {
                NodeStatus killed = Mode.primary(shop);
                arena.operator().leave();
                try {
                    arena.faults().kill(shop.namespace(), killed.getPod());
                    awaitSuccessor(shop, killed);
                    trial.awaitWrites();
                    assertThat(Mode.primary(shop).getPod())
                            .as("the status stands still")
                            .isEqualTo(killed.getPod());
                } finally {
                    arena.operator().comeBack();
                }
                CrashChaosIT.awaitReplaced(shop, killed);
                CrashChaosIT.awaitRole(shop, killed, NodeRole.Replica);
            });
        }
    }

    @Test
    @Slow
    void clientsOfTheServiceGoOnWhenTheOnlyPodIsDeleted() {
        Mode mode = Mode.Standalone;
        try (ClusterUnderTest shop = arena.shop("alone", mode, mode.onDisk())) {
            Trial trial = Trial.withoutService(shop, mode);
            trial.run(Fault.PodDeletedWithoutOperator, () -> {
                NodeStatus deleted = Mode.primary(shop);
                Set<String> before = RollChaosIT.uids(shop);
                arena.operator().leave();
                try {
                    shop.pods(Labels.REDIS)
                            .forEach(pod -> shop.client().resource(pod).delete());
                    RollChaosIT.awaitReplaced(shop, before);
                    trial.awaitWrites();
                    assertThat(Mode.primary(shop)).as("the status stands still").isEqualTo(deleted);
                } finally {
                    arena.operator().comeBack();
                }
                eventually("the next operator has found the new pod of " + shop.namespace())
                        .until(() -> !Objects.equals(Mode.primary(shop).getIp(), deleted.getIp()));
            });
        }
    }

    /** By the word of the replicas themselves, which the status is not told of. */
    private static void awaitSuccessor(ClusterUnderTest shop, NodeStatus killed) {
        List<NodeStatus> replicas = shop.status().getNodes().stream()
                .filter(node ->
                        node.getRole() == NodeRole.Replica && Objects.equals(node.getShard(), killed.getShard()))
                .toList();
        eventually("a replica of " + killed.getPod() + " leads in " + shop.namespace())
                .ignoreExceptionsInstanceOf(JedisException.class) // a node that is promoted cuts its clients off
                .until(() -> replicas.stream().anyMatch(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        return jedis.info("replication").contains("role:master");
                    }
                }));
    }
}
