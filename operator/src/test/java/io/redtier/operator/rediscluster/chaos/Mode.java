package io.redtier.operator.rediscluster.chaos;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.load.Target;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.ServerLine;
import java.util.Objects;

/** The modes of a RedisCluster, as the chaos tests use them. */
enum Mode {
    Standalone("", 0, Target.Way.SERVICE),
    Sentinel("sentinel: {downAfter: 5s, failoverTimeout: 5s}\n", 2, Target.Way.SENTINEL),
    Cluster("shards: 3\ncluster: {nodeTimeout: 5s}\n", 1, Target.Way.CLUSTER);

    /** In mode Cluster. */
    static final int SHARDS = 3;

    /** System property: whether all connections are to be encrypted. */
    private static final String TLS = "chaos.tls";

    /** The server of the chaos tests, which the system property {@code chaos.server} chooses. */
    static final ServerLine SERVER = ServerLine.valueOf(System.getProperty("chaos.server", "REDIS_7_0"));

    private final String spec;
    private final int replicas;
    private final Target.Way way;

    Mode(String spec, int replicas, Target.Way way) {
        this.spec = spec;
        this.replicas = replicas;
        this.way = way;
    }

    /** A RedisCluster that keeps its data in memory alone. */
    String inMemory() {
        return inMemory(0);
    }

    /** The same with more replicas. */
    String inMemory(int more) {
        return "mode: " + name() + "\n" + SERVER.spec() + "\nmemory: {maxMemory: 64Mi, policy: noeviction}\n" + spec
                + (isEncrypted() ? "tls: {enabled: true}\n" : "")
                + (replicas == 0 ? "" : "replicas: " + (replicas + more) + "\n");
    }

    /** One that keeps its data on disk, too. */
    String onDisk() {
        return onDisk(0);
    }

    /** The same with more replicas. */
    String onDisk(int more) {
        return inMemory(more) + "persistence: {mode: AppendOnly, size: 100Mi, reclaimPolicy: Delete}\n";
    }

    static boolean isEncrypted() {
        return Boolean.getBoolean(TLS);
    }

    /** Per primary. */
    int replicas() {
        return replicas;
    }

    /** Where a client enters that knows this mode. */
    Target entrance(ClusterUnderTest shop) {
        return this == Sentinel
                ? target(shop, way, "shop-sentinel", RedisPorts.SENTINEL)
                : target(shop, way, "shop", RedisPorts.REDIS);
    }

    /** Where a client enters that knows as little as possible of the mode: the primary's Service, if there is one. */
    Target plainEntrance(ClusterUnderTest shop) {
        return target(shop, this == Cluster ? way : Target.Way.SERVICE, "shop", RedisPorts.REDIS);
    }

    private static Target target(ClusterUnderTest shop, Target.Way way, String service, int port) {
        return new Target(
                way,
                shop.address(service),
                port,
                "shop",
                "",
                Objects.requireNonNullElse(shop.administratorPassword(), ""),
                "true".equals(shop.binding().get("tls")) ? shop.binding().get("ca.crt") : "");
    }

    /** The pod that takes the writes, in mode Cluster those of the first shard. */
    static NodeStatus primary(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Primary
                        && (node.getShard() == null || node.getShard() == 0 && node.getSlots() != null))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no primary in " + shop.namespace() + ": "
                        + shop.status().getConditions()));
    }
}
