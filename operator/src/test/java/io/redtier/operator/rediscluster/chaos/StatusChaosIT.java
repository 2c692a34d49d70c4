package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** The status and the Events tell what clients experience. */
@ExtendWith(Arena.Provider.class)
@Slow
class StatusChaosIT {

    private final Arena arena;

    StatusChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void isNotReadyWhileWritesFailOnAReadyPod() {
        try (ClusterUnderTest shop = arena.shop("rejected", Mode.Standalone, Mode.Standalone.inMemory())) {
            shop.awaitHealthy();
            assertThat(shop.status().getOperatorLease()).isNotEmpty();

            try (Jedis redis = shop.connectTo(shop.status().getNodes().get(0))) {
                redis.configSet("min-replicas-to-write", "1");
                shop.awaitCondition("Ready", "False", "WritesRejected");
                redis.configSet("min-replicas-to-write", "0");
            }
            shop.awaitHealthy();

            shop.apply(Mode.Standalone.inMemory() + "paused: true\n");
            shop.awaitCondition("Progressing", "False", "Paused");
            changeSelector(shop);
            shop.awaitCondition("Ready", "False", "NoEndpoint");
            shop.apply(Mode.Standalone.inMemory());
            shop.awaitHealthy();
        }
    }

    @Test
    void countsRepeatedFailoversAndNamesALostKubernetesNode() {
        try (ClusterUnderTest shop = arena.shop("repeated", Mode.Sentinel, Mode.Sentinel.inMemory(-1))) {
            for (int i = 0; i < 3; i++) {
                shop.awaitHealthy();
                String request =
                        shop.status().getCurrentPrimary() + "/" + Instant.now().getEpochSecond();
                shop.annotate("redtier.io/failover", request);
                eventually("the switchover").until(() -> shop.status().getLastFailoverRequest(), request::equals);
            }
            eventually("three PrimaryChanged Events").until(() -> primaryChanges(shop), count -> count >= 3);

            String node = shop.pods("redis").get(0).getSpec().getNodeName();
            arena.faults().loseNode(node);
            try {
                eventually("the status names the Kubernetes node").untilAsserted(() -> assertThat(
                                shop.condition("Degraded").orElseThrow().getMessage())
                        .contains("Kubernetes node " + node + " is NotReady"));
            } finally {
                arena.faults().recoverNode(node);
            }
        }
    }

    private static int primaryChanges(ClusterUnderTest shop) {
        return shop.client().v1().events().inNamespace(shop.namespace()).list().getItems().stream()
                .filter(event -> "PrimaryChanged".equals(event.getReason()))
                .mapToInt(Event::getCount)
                .sum();
    }

    private static void changeSelector(ClusterUnderTest shop) {
        shop.client()
                .services()
                .inNamespace(shop.namespace())
                .withName("shop")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"selector\": {\"track\": \"other\"}}}");
    }
}
