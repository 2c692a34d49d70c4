package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.ChartRights;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The node of the primary and of the operator that acts is drained, while both operators have next to no processor. */
@ExtendWith(Arena.Provider.class)
@Slow
class DrainChaosIT {

    private static final Logger LOG = Logger.getLogger(DrainChaosIT.class);
    private static final Mode MODE = Mode.Sentinel;
    private static final String NAMESPACE = "kube-public";
    private static final int PERCENT = 10;

    /** From the failover, or from when the other operator has the Lease, until the Service leads to the new primary. */
    private static final Duration FOLLOWED = Duration.ofSeconds(5);

    private final Arena arena;

    DrainChaosIT(Arena arena) {
        this.arena = arena;
    }

    @Test
    void theServiceHasItsPrimaryAgain() {
        arena.operator().leave();
        try (OperatorProcess acting = operator("operator-drained");
                ClusterUnderTest shop = arena.shop("drain", MODE, MODE.inMemory())) {
            eventually("the first one acts").until(acting::hasStarted);
            shop.awaitHealthy(); // so that the second one has something to prepare with
            try (OperatorProcess standby = operator("operator-elsewhere")) {
                eventually("the second one stands by").until(standby::isPrepared);
                long before = standby.pid();
                acting.limit(PERCENT);
                standby.limit(PERCENT);
                drain(shop, acting);
                assertThat(standby.pid()).as("the one that goes on").isEqualTo(before);
                assertThat(holder()).isEqualTo("operator-elsewhere");
            }
        } finally {
            arena.operator().comeBack();
        }
    }

    private void drain(ClusterUnderTest shop, OperatorProcess acting) {
        NodeStatus former = Mode.primary(shop);
        String node = pod(shop, former.getPod()).getSpec().getNodeName();
        unschedulable(node, true);
        try {
            long begin = System.nanoTime();
            AtomicLong failover = new AtomicLong();
            AtomicLong elected = new AtomicLong();
            AtomicLong followed = new AtomicLong();
            shop.client()
                    .pods()
                    .inNamespace(shop.namespace())
                    .withName(former.getPod())
                    .evict();
            Thread ending = new Thread(acting::end);
            ending.start();
            eventually("the Service leads to another primary")
                    .pollInterval(50, TimeUnit.MILLISECONDS)
                    .ignoreExceptionsInstanceOf(JedisException.class) // a node that is promoted cuts its clients off
                    .until(() -> {
                        note(failover, begin, () -> isReplaced(shop, former));
                        note(elected, begin, () -> "operator-elsewhere".equals(holder()));
                        note(followed, begin, () -> isFollowed(shop, former));
                        return followed.get() > 0 && failover.get() > 0 && elected.get() > 0;
                    });
            LOG.infof(
                    "After the drain: failover %d ms, Lease %d ms, Service %d ms",
                    failover.get(), elected.get(), followed.get());
            assertThat(Duration.ofMillis(followed.get() - Math.max(failover.get(), elected.get())))
                    .isLessThanOrEqualTo(FOLLOWED);
            acting.comeBack();
        } finally {
            unschedulable(node, false);
        }
        shop.awaitHealthy();
    }

    private static void note(AtomicLong at, long begin, BooleanSupplier happened) {
        if (at.get() == 0 && happened.getAsBoolean()) {
            at.set(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
        }
    }

    private static boolean isReplaced(ClusterUnderTest shop, NodeStatus former) {
        return shop.status().getNodes().stream()
                .filter(node -> !node.getPod().equals(former.getPod()))
                .anyMatch(node -> {
                    try (Jedis jedis = shop.connectTo(node)) {
                        return "master".equals(jedis.role().get(0));
                    }
                });
    }

    private static boolean isFollowed(ClusterUnderTest shop, NodeStatus former) {
        List<Pod> primaries = shop
                .client()
                .pods()
                .inNamespace(shop.namespace())
                .withLabels(Labels.roleSelector("shop", Labels.PRIMARY))
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
        return primaries.size() == 1
                && !former.getIp().equals(primaries.get(0).getStatus().getPodIP());
    }

    private void unschedulable(String node, boolean value) {
        arena.kubernetes().client().nodes().withName(node).edit(found -> {
            found.getSpec().setUnschedulable(value);
            return found;
        });
    }

    private static Pod pod(ClusterUnderTest shop, String name) {
        return shop.client().pods().inNamespace(shop.namespace()).withName(name).get();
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
