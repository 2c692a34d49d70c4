package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.plan.DownAfterStep.LOWERED_MILLIS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** The operator is killed after it has lowered the sentinels' downAfter, so their pods have to restore it. */
@ExtendWith(Arena.Provider.class)
@Slow
class DownAfterChaosIT {

    /** The operator does not lower the value if a crash leaves the replicas with different offsets. */
    private static final int ATTEMPTS = 8;

    private final Arena arena;
    private final AtomicBoolean operatorLeft = new AtomicBoolean();

    DownAfterChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void sentinelPodsRestoreDownAfterWithoutTheOperator() {
        try (ClusterUnderTest shop = arena.shop("lowered", Mode.Sentinel, Mode.Sentinel.inMemory())) {
            Trial trial = Trial.withoutService(shop, Mode.Sentinel);
            trial.run(Fault.OperatorKilledWithLoweredDownAfter, () -> {
                try {
                    NodeStatus killed = killPrimaryUntilLowered(shop);
                    trial.awaitWrites();
                    eventually("the pods restore downAfter")
                            .untilAsserted(() -> assertThat(settings(shop, "down-after-milliseconds"))
                                    .containsExactly("5000", "5000", "5000"));
                    assertThat(settings(shop, "ip")).doesNotContain(killed.getIp());
                } finally {
                    arena.operator().killAt(line -> false);
                    if (operatorLeft.get()) {
                        arena.operator().comeBack();
                    }
                }
            });
        }
    }

    private NodeStatus killPrimaryUntilLowered(ClusterUnderTest shop) {
        arena.operator().killAt(line -> {
            if (line.contains("\"message\":\"Waiting for an election") && !operatorLeft.get()) {
                arena.operator().leave();
                operatorLeft.set(true);
            }
            return false;
        });
        for (int i = 0; i < ATTEMPTS; i++) {
            NodeStatus killed = Mode.primary(shop);
            arena.faults().kill(shop.namespace(), killed.getPod());
            eventually("the operator lowers downAfter, or a replica is promoted without that")
                    .until(() -> operatorLeft.get()
                            || shop.status().getNodes().stream()
                                    .anyMatch(node -> node.getRole() == NodeRole.Primary
                                            && !node.getPod().equals(killed.getPod())));
            if (operatorLeft.get()) {
                if (settings(shop, "down-after-milliseconds").contains(String.valueOf(LOWERED_MILLIS))) {
                    return killed;
                }
                // The election ended before the operator was killed.
                operatorLeft.set(false);
                arena.operator().comeBack();
                CrashChaosIT.awaitReplaced(shop, killed);
            }
            shop.awaitHealthy();
        }
        throw new AssertionError("the operator did not lower downAfter in " + ATTEMPTS + " crashes");
    }

    /** Returns one field of {@code SENTINEL MASTER} from each sentinel. */
    static List<String> settings(ClusterUnderTest shop, String field) {
        return shop.pods(Labels.SENTINEL).stream()
                .map(pod -> new HostAndPort(pod.getStatus().getPodIP(), RedisPorts.SENTINEL))
                .map(address -> {
                    try (Jedis jedis = new Jedis(
                            address,
                            shop.configuration()
                                    .password(shop.administratorPassword())
                                    .build())) {
                        Map<String, String> primary = jedis.sentinelMaster("shop");
                        return primary.get(field);
                    }
                })
                .toList();
    }
}
