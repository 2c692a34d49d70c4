package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.load.Tally;
import io.redtier.load.Writer;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Tier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.exceptions.JedisException;

/** Two RedisClusters whose pods get the addresses of the other's. */
@ExtendWith(Arena.Provider.class)
class AddressesChaosIT {

    private static final int KEYS = 500;

    private final Arena arena;

    AddressesChaosIT(Arena arena) {
        this.arena = arena;
    }

    static Stream<Mode> withReplicas() {
        return Tier.allOrFirst(Mode.Sentinel, Mode.Cluster);
    }

    /** In the full tier only; ExchangedAddressesIT shows the same of nodes without Kubernetes. */
    @ParameterizedTest
    @MethodSource("withReplicas")
    @Slow
    void exchanged(Mode mode) {
        exchange(mode, Fault.AddressesExchanged, "exchange", "");
    }

    /** Whoever comes there is let in. */
    @ParameterizedTest
    @MethodSource("withReplicas")
    @Slow
    void exchangedWithoutPasswords(Mode mode) {
        exchange(mode, Fault.OpenAddressesExchanged, "open", "auth: {enabled: false}\n");
    }

    private void exchange(Mode mode, Fault fault, String name, String more) {
        int replicas = replicas(mode);
        String spec = mode.onDisk(replicas - mode.replicas()) + more;
        try (ClusterUnderTest shop = arena.shop(name, mode, spec);
                ClusterUnderTest other = arena.shop(name + "-other", mode, spec)) {
            shop.awaitHealthy();
            other.awaitHealthy();
            Writer others = new Writer(mode.entrance(other), "others-", replicas > 0);
            others.writeUntil(() -> others.count() >= KEYS);

            Runnable exchange = () -> {
                Map<String, String> before = addresses(shop);
                Map<String, String> otherBefore = addresses(other);
                before.forEach((pod, address) -> arena.faults().giveAddress(other.namespace(), pod, address));
                otherBefore.forEach((pod, address) -> arena.faults().giveAddress(shop.namespace(), pod, address));
                Stream.of(shop, other)
                        .flatMap(cluster -> EverythingAtOnceChaosIT.pods(cluster).stream())
                        .forEach(pod -> shop.client().resource(pod).delete());
                eventually("each has the addresses of the other").untilAsserted(() -> {
                    insistOnAddresses(shop, otherBefore);
                    insistOnAddresses(other, before);
                    assertThat(addresses(shop)).isEqualTo(otherBefore);
                    assertThat(addresses(other)).isEqualTo(before);
                });
            };
            if (fault == Fault.OpenAddressesExchanged) {
                Trial.run(shop, other, mode, fault, exchange);
            } else {
                Trial.run(shop, mode, fault, exchange);
            }

            other.awaitHealthy();
            int nodes = mode == Mode.Cluster ? Mode.SHARDS * (1 + replicas) : 1;
            assertThat(sizes(shop)).as("known nodes").containsOnly(nodes);
            assertThat(sizes(other)).as("known nodes of the other").containsOnly(nodes);
            Tally tally = eventually("the other's writes can be read back")
                    .ignoreExceptionsInstanceOf(JedisException.class)
                    .until(others::readBack, read -> true);
            assertThat(tally.lost()).as("lost writes of the other").isEmpty();
        }
    }

    /**
     * Nodes of mode Cluster try each address that they know ten times a second. With TLS a stranger there costs both of them some
     * milliseconds of a processor each time: twelve nodes would leave nothing of two processors for their probes.
     */
    private static int replicas(Mode mode) {
        return mode == Mode.Cluster && Mode.isEncrypted() ? 0 : mode.replicas();
    }

    /**
     * A pod that was replaced once more, as one whose address is still taken for long may be, was given any address.
     */
    private void insistOnAddresses(ClusterUnderTest shop, Map<String, String> wanted) {
        EverythingAtOnceChaosIT.pods(shop).stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null
                        && pod.getStatus().getPodIP() != null)
                .forEach(pod -> {
                    String address = wanted.get(pod.getMetadata().getName());
                    if (!pod.getStatus().getPodIP().equals(address)) {
                        arena.faults()
                                .giveAddress(shop.namespace(), pod.getMetadata().getName(), address);
                        shop.client().resource(pod).delete();
                    }
                });
    }

    /** By name of the pod. */
    private static Map<String, String> addresses(ClusterUnderTest shop) {
        Map<String, String> addresses = new HashMap<>();
        for (Pod pod : EverythingAtOnceChaosIT.pods(shop)) {
            addresses.put(pod.getMetadata().getName(), pod.getStatus().getPodIP());
        }
        return addresses;
    }

    /** How many nodes each node knows of, itself included. */
    private static List<Integer> sizes(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .map(node -> {
                    try (var jedis = shop.connectTo(node)) {
                        return jedis.info("cluster").contains("cluster_enabled:1")
                                ? (int) jedis.clusterNodes().lines().count()
                                : 1;
                    }
                })
                .toList();
    }
}
