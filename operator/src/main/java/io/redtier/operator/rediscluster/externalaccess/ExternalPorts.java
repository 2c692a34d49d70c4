package io.redtier.operator.rediscluster.externalaccess;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.ArrayList;
import java.util.List;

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
     */
    public record ExternalPort(String name, int port, String host, int target, boolean node, boolean sentinel) {}

    /** @param dataPods how many there are */
    public static List<ExternalPort> of(RedisCluster cluster, int dataPods) {
        List<ExternalPort> ports = new ArrayList<>();
        ports.add(redis("redis", RedisPorts.REDIS, ClusterNames.host(cluster, ClusterNames.primary(cluster)), false));
        if (!ClusterSpec.isSharded(cluster)) {
            ports.add(redis("read", READ, ClusterNames.host(cluster, ClusterNames.readService(cluster)), false));
        }
        if (ClusterSpec.hasSentinels(cluster)) {
            String sentinels = ClusterNames.sentinel(cluster);
            ports.add(sentinel("sentinel", RedisPorts.SENTINEL, ClusterNames.host(cluster, sentinels), false));
            for (int i = 0; i < ClusterSpec.sentinel(cluster).getReplicas(); i++) {
                String host = sentinels + "-" + i + "."
                        + ClusterNames.host(cluster, ClusterNames.sentinelNodesService(cluster));
                ports.add(sentinel("sentinel-" + i, FIRST_SENTINEL + i, host, true));
            }
        }
        if (ClusterSpec.isSharded(cluster) || ClusterSpec.hasSentinels(cluster)) {
            for (int i = 0; i < dataPods; i++) {
                String host = ClusterNames.primary(cluster) + "-" + i + "."
                        + ClusterNames.host(cluster, ClusterNames.nodesService(cluster));
                ports.add(redis("redis-" + i, FIRST_NODE + i, host, true));
            }
        }
        return ports;
    }

    private static ExternalPort redis(String name, int port, String host, boolean node) {
        return new ExternalPort(name, port, host, RedisPorts.REDIS, node, false);
    }

    private static ExternalPort sentinel(String name, int port, String host, boolean node) {
        return new ExternalPort(name, port, host, RedisPorts.SENTINEL, node, true);
    }
}
