package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.ChartRights;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Two operators, as the chart runs them: one acts, the other one goes on when that one is killed. */
@ExtendWith(Arena.Provider.class)
@Slow
class StandbyChaosIT {

    private static final Mode MODE = Mode.Sentinel;
    private static final String ACTING = "operator-acting";
    private static final String STANDBY = "operator-standby";
    private static final String NAMESPACE = "default";

    private final Arena arena;

    StandbyChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void theServiceFollowsAFailoverAfterTheOperatorWasKilled() {
        arena.operator().leave();
        try (OperatorProcess acting = operator(ACTING);
                ClusterUnderTest shop = arena.shop("standby", MODE, MODE.inMemory())) {
            eventually("the first one acts").until(acting::hasStarted);
            try (OperatorProcess standby = operator(STANDBY)) {
                killBoth(shop, acting, standby);
                assertThat(standby.hasStarted()).isTrue();
            }
        } finally {
            arena.operator().comeBack();
        }
    }

    @Test
    void whoIsToldToEndGivesTheLeaseBack() {
        arena.operator().leave();
        try (OperatorProcess acting = operator(ACTING)) {
            eventually("it acts").until(acting::hasStarted);
            acting.end();
            assertThat(holder()).isNullOrEmpty();
        } finally {
            arena.operator().comeBack();
        }
    }

    /** One of the two clients writes through the Service of the primary, and has to go on as the other one does. */
    private void killBoth(ClusterUnderTest shop, OperatorProcess acting, OperatorProcess standby) {
        Trial.run(shop, MODE, Fault.OperatorAndPrimaryKilled, () -> {
            eventually("the second one is prepared").until(standby::isPrepared);
            assertThat(doings()).allMatch(doing -> doing.matches("(get|list|watch) .*"));

            acting.leave();
            NodeStatus killed = Mode.primary(shop);
            arena.faults().kill(shop.namespace(), killed.getPod());
            CrashChaosIT.awaitReplaced(shop, killed);
            CrashChaosIT.awaitRole(shop, killed, NodeRole.Replica);

            assertThat(holder()).isEqualTo(STANDBY);
            assertThat(shop.role(shop.status().getCurrentPrimary())).isEqualTo(Labels.PRIMARY);
            ChartRights.assertSufficient(arena.kubernetes(), STANDBY);
        });
    }

    private OperatorProcess operator(String name) {
        return new OperatorProcess(
                arena.kubernetes(),
                Map.of(
                        "REDTIER_LEASE_NAMESPACE",
                        NAMESPACE,
                        "REDTIER_LEASE_HOLDER",
                        name,
                        "QUARKUS_KUBERNETES_CLIENT_TOKEN",
                        ChartRights.token(arena.kubernetes(), name)));
    }

    private List<String> doings() {
        return ChartRights.doings(arena.kubernetes(), STANDBY);
    }

    private String holder() {
        return arena.kubernetes()
                .client()
                .resources(Lease.class)
                .inNamespace(NAMESPACE)
                .withName("redtier-operator")
                .get()
                .getSpec()
                .getHolderIdentity();
    }
}
