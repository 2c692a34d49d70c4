package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redtier.operator.ChartRights;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Another operator gets the Lease while this one runs, and gives it back. */
@ExtendWith(Arena.Provider.class)
@Slow
class LeaseChaosIT {

    private static final String NAMESPACE = "kube-node-lease";
    private static final Duration IDLE = Duration.ofSeconds(3);

    private final Arena arena;

    LeaseChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void whoLosesItStandsByAndActsAgainInTheSameProcess() {
        arena.operator().leave();
        try (OperatorProcess operator = operator();
                ClusterUnderTest shop = arena.shop("lease", Mode.Standalone, Mode.Standalone.inMemory())) {
            shop.awaitHealthy();
            long process = operator.pid();
            lease("{\"holderIdentity\": \"other\", \"leaseDurationSeconds\": 600, \"leaseTransitions\": 7}");
            eventually("it stands by").until(operator::standsBy);
            Resource<Service> service =
                    shop.client().services().inNamespace(shop.namespace()).withName("shop");
            service.delete();
            await("nobody acts").during(IDLE).atMost(IDLE.multipliedBy(2)).until(() -> service.get() == null);

            lease("{\"holderIdentity\": \"\"}");

            eventually("it acts again").until(() -> service.get() != null);
            shop.apply(Mode.Standalone.inMemory().replace("64Mi", "65Mi"));
            eventually("a change reaches Redis").until(() -> {
                try (var jedis = shop.connectTo(Mode.primary(shop))) {
                    return jedis.configGet("maxmemory").containsValue(String.valueOf(65 << 20));
                }
            });
            assertThat(operator.pid()).isEqualTo(process);
        } finally {
            arena.operator().comeBack();
        }
    }

    private OperatorProcess operator() {
        return new OperatorProcess(
                arena.kubernetes(),
                Map.of(
                        "REDTIER_LEASE_NAMESPACE",
                        NAMESPACE,
                        "REDTIER_LEASE_HOLDER",
                        "one",
                        "QUARKUS_KUBERNETES_CLIENT_TOKEN",
                        ChartRights.token(arena.kubernetes(), "operator-leased")));
    }

    private void lease(String spec) {
        arena.kubernetes()
                .client()
                .resources(Lease.class)
                .inNamespace(NAMESPACE)
                .withName("redtier-operator")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": " + spec + "}");
    }
}
