package io.redtier.operator.externalredis;

import static java.util.stream.Collectors.joining;

import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.externalredis.Servers.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.resps.ClusterShardInfo;
import redis.clients.jedis.resps.ClusterShardNodeInfo;

/**
 * Finds the nodes of an ExternalRedis by its endpoints, and whether these are what the spec says. Thread-safe.
 *
 * @param anyVersion whether servers that are too old for policies are accepted
 */
record Discovery(Servers servers, boolean anyVersion) {

    private static final String WRONG_MODE = "WrongMode";

    Discovery(Servers servers) {
        this(servers, false);
    }

    /**
     * The nodes that servers name, primaries first.
     *
     * @throws Obstacle if none can be found; that of the first endpoint
     */
    List<ExternalNodeStatus> nodes(ExternalRedisSpec spec, ExternalAccess access) throws Obstacle {
        Obstacle first = null;
        for (String endpoint : ExternalAddresses.endpoints(spec)) {
            try {
                return switch (spec.getMode()) {
                    case Standalone -> ofPrimary(data(endpoint, access));
                    case Sentinel ->
                        ofPrimary(data(primary(endpoint, spec.getSentinel().getPrimaryName(), access), access));
                    case Cluster -> ofCluster(data(endpoint, access));
                };
            } catch (Obstacle e) {
                first = first == null || e.reason().equals(ManagedServers.NOT_ALLOWED) ? e : first;
            } catch (JedisException e) {
                first = first == null ? new Obstacle("Refused", endpoint + ": " + e.getMessage()) : first;
            }
        }
        throw first;
    }

    /** How a data node is reached. */
    static Target data(String address, ExternalAccess access) {
        return new Target(address, access.redis(), "spec.auth.secretRef", access.transport());
    }

    private List<ExternalNodeStatus> ofPrimary(Target target) throws Obstacle {
        ServerInfo info = info(target);
        if (info.isSentinel()) {
            throw new Obstacle(
                    WRONG_MODE,
                    target.address()
                            + " is a sentinel; set mode: Sentinel and sentinel: {primaryName: NAME}, or use the"
                            + " address of Redis");
        }
        if (info.isClusterNode()) {
            throw new Obstacle(WRONG_MODE, target.address() + " is a node of a Redis Cluster; set mode: Cluster");
        }
        if (info.isReplica()) {
            throw new Obstacle(
                    "NoPrimary",
                    target.address() + " is a replica and does not accept writes; use the address of its primary, "
                            + info.primary());
        }
        List<ExternalNodeStatus> nodes = new ArrayList<>();
        nodes.add(new ExternalNodeStatus(target.address(), NodeRole.Primary));
        info.replicas().forEach(replica -> nodes.add(new ExternalNodeStatus(replica, NodeRole.Replica)));
        return nodes;
    }

    private List<ExternalNodeStatus> ofCluster(Target target) throws Obstacle {
        ServerInfo info = info(target);
        if (info.isSentinel() || !info.isClusterNode()) {
            throw new Obstacle(
                    WRONG_MODE,
                    target.address()
                            + (info.isSentinel()
                                    ? " is a sentinel; set mode: Sentinel and sentinel: {primaryName: NAME}"
                                    : " is not a node of a Redis Cluster; set mode: Standalone"));
        }
        try (Jedis jedis = servers.open(target)) {
            if (!jedis.clusterInfo().contains("cluster_state:ok")) {
                throw new Obstacle(
                        "ClusterDown",
                        target.address() + " reports that the Redis Cluster is down; run redis-cli --cluster check "
                                + target.address() + " for details");
            }
            try {
                return ofShards(jedis.clusterShards(), target);
            } catch (JedisDataException e) {
                // Redis Enterprise has only the older command, which does not tell whether a primary has failed.
                return SlotOwners.nodes(
                        (List<?>) jedis.sendCommand(Protocol.Command.CLUSTER, "SLOTS"),
                        ExternalAddresses.host(target.address()));
            }
        }
    }

    private static List<ExternalNodeStatus> ofShards(List<ClusterShardInfo> shards, Target target) {
        List<ExternalNodeStatus> primaries = new ArrayList<>();
        List<ExternalNodeStatus> replicas = new ArrayList<>();
        for (ClusterShardInfo shard : shards) {
            for (ClusterShardNodeInfo node : shard.getNodes()) {
                boolean primary = "master".equals(node.getRole());
                if ("online".equals(node.getHealth())
                        && !(primary && shard.getSlots().isEmpty())) {
                    (primary ? primaries : replicas)
                            .add(new ExternalNodeStatus(
                                    address(node, target), primary ? NodeRole.Primary : NodeRole.Replica));
                }
            }
        }
        primaries.addAll(replicas);
        return primaries;
    }

    /** As clients are told: by the host that the node prefers, or by the address by which it was asked. */
    private static String address(ClusterShardNodeInfo node, Target asked) {
        boolean encrypted = asked.transport().tls().isPresent();
        Long port = encrypted && node.getTlsPort() != null ? node.getTlsPort() : node.getPort();
        String host = Optional.ofNullable(node.getEndpoint())
                .filter(name -> !name.isEmpty() && !name.equals("?"))
                .or(() -> Optional.ofNullable(node.getIp()).filter(ip -> !ip.isEmpty()))
                .orElse(ExternalAddresses.host(asked.address()));
        return host + ":" + port;
    }

    private String primary(String endpoint, String name, ExternalAccess access) throws Obstacle {
        Target target = sentinel(endpoint, access);
        if (!info(target).isSentinel()) {
            throw new Obstacle(
                    WRONG_MODE,
                    endpoint + " is a Redis server, not a sentinel; use the sentinels' addresses, usually port"
                            + " 26379, or set mode: Standalone");
        }
        try (Jedis jedis = servers.open(target)) {
            List<String> address = jedis.sentinelGetMasterAddrByName(name);
            if (address != null) {
                return address.get(0) + ":" + address.get(1);
            }
            List<Map<String, String>> known = jedis.sentinelMasters();
            throw new Obstacle(
                    "UnknownPrimary",
                    "spec.sentinel.primaryName: " + endpoint + " does not monitor a primary named " + name
                            + (known.isEmpty()
                                    ? ", or any other; add one with SENTINEL MONITOR"
                                    : "; use one of the primaries that it monitors: "
                                            + known.stream()
                                                    .map(primary -> primary.get("name"))
                                                    .sorted()
                                                    .collect(joining(", "))));
        }
    }

    /** Returns the running replicas that the first reachable sentinel knows; none if no sentinel tells. */
    List<String> monitoredReplicas(ExternalRedisSpec spec, ExternalAccess access) {
        for (String endpoint : ExternalAddresses.endpoints(spec)) {
            try (Jedis jedis = servers.open(sentinel(endpoint, access))) {
                return jedis.sentinelReplicas(spec.getSentinel().getPrimaryName()).stream()
                        .filter(replica -> !replica.get("flags").contains("s_down"))
                        .map(replica -> replica.get("ip") + ":" + replica.get("port"))
                        .toList();
            } catch (Obstacle | JedisException e) {
                // Another sentinel may answer.
            }
        }
        return List.of();
    }

    private static Target sentinel(String address, ExternalAccess access) {
        return new Target(address, access.sentinels(), "spec.sentinel.secretRef", access.transport());
    }

    ServerInfo info(Target target) throws Obstacle {
        try (Jedis jedis = servers.open(target)) {
            ServerInfo info = ServerInfo.parse(jedis.info());
            if (!anyVersion && !info.isSupported()) {
                throw new Obstacle(
                        "VersionTooOld",
                        target.address() + " runs " + info.server()
                                + "; policies need Redis 7.0 or Valkey 8.0, or later");
            }
            return info;
        }
    }
}
