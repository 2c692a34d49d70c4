package io.redtier.operator.policy.redis;

import io.redtier.runtime.protocol.ClusterNode;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Translates the host names of {@code spec.cluster.announceHostnames} without DNS, whose answers can be outdated. */
final class PodAddresses {

    private PodAddresses() {}

    /** Returns the target of a redirection with the pod address that the redirecting Redis node knows for it. */
    static HostAndPort resolve(HostAndPort target, Jedis redirecting) {
        if (!target.getHost().endsWith(".svc")) {
            return target;
        }
        return ClusterNode.parseAll(redirecting.clusterNodes()).stream()
                .filter(node -> node.hostname().equals(target.getHost())
                        && !node.slots().isEmpty())
                .findFirst()
                .map(node -> new HostAndPort(node.ip(), target.getPort()))
                .orElse(target);
    }
}
