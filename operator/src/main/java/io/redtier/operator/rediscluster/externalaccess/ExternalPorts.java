package io.redtier.operator.rediscluster.externalaccess;

import io.redtier.crds.rediscluster.ExternalAccessSpec;
import io.redtier.crds.rediscluster.NodePortsSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ports by which clients outside Kubernetes get in: one for each Service, and one for each node that sentinels or a
 * Redis Cluster name. Pure.
 */
public final class ExternalPorts {

    static final int READ = 6380;
    private static final int FIRST_NODE = 7000;
    private static final int FIRST_SENTINEL = 26380;

    private ExternalPorts() {}

    /**
     * One port.
     *
     * @param name what the port is called
     * @param port the Service's, and the gateway's own
     * @param host where it leads
     * @param target the port there
     * @param node whether that is a single node
     * @param sentinel whether sentinels are there
     * @param nodePort the fixed port on the Kubernetes nodes; null if Kubernetes chooses it
     */
    public record ExternalPort(
            String name, int port, String host, int target, boolean node, boolean sentinel, Integer nodePort) {}

    /** @param dataPods how many there are */
    public static List<ExternalPort> of(RedisCluster cluster, int dataPods) {
        NodePortsSpec fixed = Optional.ofNullable(cluster.getSpec().getExternalAccess())
                .map(ExternalAccessSpec::getNodePorts)
                .orElseGet(NodePortsSpec::new);
        List<ExternalPort> ports = new ArrayList<>();
        ports.add(redis(
                "redis",
                RedisPorts.REDIS,
                ClusterNames.host(cluster, ClusterNames.primary(cluster)),
                false,
                fixed.getRedis()));
        if (!ClusterSpec.isSharded(cluster)) {
            ports.add(redis(
                    "read",
                    READ,
                    ClusterNames.host(cluster, ClusterNames.readService(cluster)),
                    false,
                    fixed.getRead()));
        }
        if (ClusterSpec.hasSentinels(cluster)) {
            String sentinels = ClusterNames.sentinel(cluster);
            ports.add(sentinel(
                    "sentinel",
                    RedisPorts.SENTINEL,
                    ClusterNames.host(cluster, sentinels),
                    false,
                    fixed.getSentinel()));
            for (int i = 0; i < ClusterSpec.sentinel(cluster).getReplicas(); i++) {
                String host = sentinels + "-" + i + "."
                        + ClusterNames.host(cluster, ClusterNames.sentinelNodesService(cluster));
                ports.add(sentinel(
                        "sentinel-" + i, FIRST_SENTINEL + i, host, true, ofPod(fixed.getFirstSentinelPod(), i)));
            }
        }
        if (ClusterSpec.isSharded(cluster) || ClusterSpec.hasSentinels(cluster)) {
            for (int i = 0; i < dataPods; i++) {
                String host = ClusterNames.primary(cluster) + "-" + i + "."
                        + ClusterNames.host(cluster, ClusterNames.nodesService(cluster));
                ports.add(redis("redis-" + i, FIRST_NODE + i, host, true, ofPod(fixed.getFirstRedisPod(), i)));
            }
        }
        return ports;
    }

    /** Describes the first fixed node port that two ports would share; empty if there is none. */
    public static Optional<String> overlap(RedisCluster cluster, int dataPods) {
        Map<Integer, String> owners = new HashMap<>();
        for (ExternalPort port : of(cluster, dataPods)) {
            String owner = port.nodePort() == null ? null : owners.putIfAbsent(port.nodePort(), port.name());
            if (owner != null) {
                return Optional.of("spec.externalAccess.nodePorts gives " + port.nodePort() + " to both " + owner
                        + " and " + port.name() + "; leave one free port per pod after firstRedisPod and"
                        + " firstSentinelPod");
            }
        }
        return Optional.empty();
    }

    private static Integer ofPod(Integer first, int ordinal) {
        return first == null ? null : first + ordinal;
    }

    private static ExternalPort redis(String name, int port, String host, boolean node, Integer nodePort) {
        return new ExternalPort(name, port, host, RedisPorts.REDIS, node, false, nodePort);
    }

    private static ExternalPort sentinel(String name, int port, String host, boolean node, Integer nodePort) {
        return new ExternalPort(name, port, host, RedisPorts.SENTINEL, node, true, nodePort);
    }
}
