package io.redtier.operator.rediscluster.network;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.redtier.crds.rediscluster.RedisPorts;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares and changes the peers that a NetworkPolicy allows on the ports of Redis. Pure. */
public final class AllowedPeers {

    /** Stands for a rule without peers, which allows every source. */
    private static final NetworkPolicyPeer ANY = new NetworkPolicyPeer();

    private static final NetworkPolicyPeer ALL_NAMESPACES = new NetworkPolicyPeer(null, new LabelSelector(), null);

    private AllowedPeers() {}

    /** Returns whether {@code actual} allows the wanted clients, and no further peers on the sentinels or the cluster bus. */
    public static boolean match(NetworkPolicy actual, NetworkPolicy wanted) {
        return wanted.getSpec().getPodSelector().equals(actual.getSpec().getPodSelector())
                && actual.getSpec().getPolicyTypes().contains("Ingress")
                && on(RedisPorts.REDIS, actual).equals(on(RedisPorts.REDIS, wanted))
                && IntStream.of(RedisPorts.SENTINEL, RedisPorts.CLUSTER_BUS)
                        .filter(port -> !on(port, wanted).isEmpty())
                        .allMatch(port -> on(port, wanted).containsAll(on(port, actual)));
    }

    /**
     * Returns {@code actual} with the clients of {@code wanted}, which are in the first rule. The ports stay, because the
     * pods may still run with an earlier spec.
     */
    public static NetworkPolicy withClientsOf(NetworkPolicy wanted, NetworkPolicy actual) {
        List<NetworkPolicyIngressRule> rules = actual.getSpec().getIngress();
        if (rules.isEmpty() || !opens(rules.get(0), RedisPorts.REDIS)) {
            return actual;
        }
        return new NetworkPolicyBuilder(actual)
                .editSpec()
                .editFirstIngress()
                .withFrom(wanted.getSpec().getIngress().get(0).getFrom())
                .endIngress()
                .endSpec()
                .build();
    }

    /** Returns whether {@code wanted} may exclude a client that {@code actual} allows. */
    public static boolean excludesAClient(NetworkPolicy wanted, NetworkPolicy actual) {
        Set<NetworkPolicyPeer> clients = on(RedisPorts.REDIS, wanted);
        return !clients.contains(ALL_NAMESPACES) && !clients.containsAll(on(RedisPorts.REDIS, actual));
    }

    private static Set<NetworkPolicyPeer> on(int port, NetworkPolicy policy) {
        return policy.getSpec().getIngress().stream()
                .filter(rule -> opens(rule, port))
                .flatMap(rule -> rule.getFrom().isEmpty() ? Stream.of(ANY) : rule.getFrom().stream())
                .collect(Collectors.toSet());
    }

    private static boolean opens(NetworkPolicyIngressRule rule, int port) {
        return rule.getPorts().isEmpty()
                || rule.getPorts().stream()
                        .filter(range -> range.getProtocol() == null || "TCP".equals(range.getProtocol()))
                        .anyMatch(range -> includes(range, port));
    }

    /** A named port may be any port. */
    private static boolean includes(NetworkPolicyPort range, int port) {
        Integer first = range.getPort() == null ? null : range.getPort().getIntVal();
        return first == null || (first <= port && port <= Objects.requireNonNullElse(range.getEndPort(), first));
    }
}
