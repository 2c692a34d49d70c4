package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.testredis.Slow;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** The pod of a Sentinel primary is taken away, by a scale-in and by a person, while a client writes. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class PrimaryThatGoesIT {

    private static final String SPEC = """
            mode: Sentinel
            version: "7.0"
            replicas: %s
            paused: %b
            sentinel: {downAfter: 5s, failoverTimeout: 5s}
            memory: {maxMemory: 64Mi, policy: noeviction}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    @Slow
    void itHandsOverBeforeItsPodGoes() {
        try (ClusterUnderTest shop = new ClusterUnderTest(kubernetes, "goes", SPEC.formatted(2, false))) {
            shop.awaitHealthy();
            leadFromTheLastPod(shop);
            AtomicLong planned = new AtomicLong();
            AtomicLong done = new AtomicLong();
            try (Watch clusters = noteFirst(shop, RedisCluster.class, PrimaryThatGoesIT::isToHandOver, planned);
                    Watch pods = noteFirst(shop, Pod.class, PrimaryThatGoesIT::hasHandedOver, done);
                    WritingApp app = WritingApp.startWithFixedBinding(shop)) {
                shop.apply(SPEC.formatted(1, false));
                eventually("two pods are left").untilAsserted(() -> assertThat(shop.pods(Labels.REDIS))
                        .extracting(pod -> pod.getMetadata().getName())
                        .containsExactlyInAnyOrder("shop-0", "shop-1"));
                shop.awaitHealthy();
                shop.awaitEvents("PlannedFailover");
                assertThat(planned)
                        .as("the plan is told before it is carried out")
                        .hasPositiveValue();
                assertThat(planned.get()).isLessThan(done.get());

                String primary = shop.status().getCurrentPrimary();
                shop.client()
                        .pods()
                        .inNamespace(shop.namespace())
                        .withName(primary)
                        .delete();
                eventually("the other one leads")
                        .until(() -> shop.status().getCurrentPrimary(), now -> now != null && !now.equals(primary));
                shop.awaitHealthy();
                app.awaitNothingLost();
                app.assertNoErrors();
            }
        }
    }

    /** By hand, and while the operator is told to look on: it would let the sentinels choose. */
    private static void leadFromTheLastPod(ClusterUnderTest shop) {
        shop.apply(SPEC.formatted(2, true));
        eventually("the operator does nothing")
                .until(() -> Objects.toString(shop.status().getPhase()), "Paused"::equals);
        NodeStatus other = shop.status().getNodes().get(1);
        try (Jedis redis = shop.connectTo(other)) {
            redis.configSet("replica-priority", "0");
        }
        String address = shop.pods(Labels.SENTINEL).get(0).getStatus().getPodIP();
        try (Jedis sentinel = new Jedis(
                new HostAndPort(address, RedisPorts.SENTINEL),
                DefaultJedisClientConfig.builder()
                        .password(shop.administratorPassword())
                        .build())) {
            eventually("the sentinel knows that it is not to choose " + other.getPod())
                    .until(() -> sentinel.sentinelReplicas("shop").stream()
                            .anyMatch(replica -> replica.get("ip").equals(other.getIp())
                                    && replica.get("slave-priority").equals("0")));
            eventually("it fails over")
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(() -> "OK".equals(sentinel.sentinelFailover("shop")));
        }
        shop.apply(SPEC.formatted(2, false));
        eventually("the last pod leads").until(() -> shop.status().getCurrentPrimary(), "shop-2"::equals);
        shop.awaitHealthy();
    }

    private static boolean isToHandOver(RedisCluster cluster) {
        return cluster.getStatus() != null
                && cluster.getStatus().getPlan() != null
                && cluster.getStatus().getPlan().stream()
                        .map(PlannedStep::getStep)
                        .anyMatch("Failover from shop-2"::equals);
    }

    private static boolean hasHandedOver(Pod pod) {
        return pod.getMetadata().getName().equals("shop-2")
                && Labels.REPLICA.equals(pod.getMetadata().getLabels().get(Labels.ROLE));
    }

    /** Notes the resource version at which an object is first seen to be so. */
    private static <T extends HasMetadata> Watch noteFirst(
            ClusterUnderTest shop, Class<T> type, Predicate<T> seen, AtomicLong version) {
        return shop.client().resources(type).inNamespace(shop.namespace()).watch(new Watcher<>() {
            @Override
            public void eventReceived(Action action, T object) {
                if (seen.test(object)) {
                    version.compareAndSet(0, Long.parseLong(object.getMetadata().getResourceVersion()));
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                // The test ends, or fails for want of a version.
            }
        });
    }
}
