package io.redtier.operator.externalredis;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.externalredis.Servers.Target;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.Resp;
import io.redtier.runtime.protocol.SentinelEntry;
import io.redtier.runtime.protocol.SlotRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
                first = first == null || e.reason() == ExternalReady.NOT_ALLOWED ? e : first;
            } catch (JedisException e) {
                first = first == null
                        ? new Obstacle(ExternalReady.REFUSED, endpoint + ": " + Brief.quote(e.getMessage()))
                        : first;
            }
        }
        throw first;
    }

    /** How a data node is reached. */
    static Target data(String address, ExternalAccess access) {
        return new Target(address, access.redis(), "spec.auth.secretRef", access.transport());
    }

    private List<ExternalNodeStatus> ofPrimary(Target target) throws Obstacle {
        InfoReply info = info(target);
        if (info.isSentinel()) {
            throw new Obstacle(
                    ExternalReady.WRONG_MODE,
                    target.address()
                            + " is a sentinel; set mode: Sentinel and sentinel: {primaryName: NAME}, or use the"
                            + " address of Redis");
        }
        if (info.isClusterNode()) {
            throw new Obstacle(
                    ExternalReady.WRONG_MODE, target.address() + " is a node of a Redis Cluster; set mode: Cluster");
        }
        if (info.isReplica()) {
            throw new Obstacle(
                    ExternalReady.NO_PRIMARY,
                    target.address() + " is a replica and does not accept writes; use the address of its primary, "
                            + info.primary());
        }
        List<ExternalNodeStatus> nodes = new ArrayList<>();
        nodes.add(new ExternalNodeStatus(target.address(), NodeRole.Primary));
        info.replicas().stream()
                .map(InfoReply.Replica::address)
                .filter(replica -> !replica.isRelayLink())
                .forEach(replica -> nodes.add(new ExternalNodeStatus(status(replica), NodeRole.Replica)));
        return nodes;
    }

    private List<ExternalNodeStatus> ofCluster(Target target) throws Obstacle {
        InfoReply info = info(target);
        if (info.isSentinel() || !info.isClusterNode()) {
            throw new Obstacle(
                    ExternalReady.WRONG_MODE,
                    target.address()
                            + (info.isSentinel()
                                    ? " is a sentinel; set mode: Sentinel and sentinel: {primaryName: NAME}"
                                    : " is not a node of a Redis Cluster; set mode: Standalone"));
        }
        try (Jedis jedis = servers.open(target)) {
            if (!InfoReply.parse(jedis.clusterInfo()).isClusterOk()) {
                throw new Obstacle(
                        ExternalReady.CLUSTER_DOWN,
                        target.address() + " reports that the Redis Cluster is down; run redis-cli --cluster check "
                                + target.address() + " for details");
            }
            String host = ExternalAddresses.host(target.address());
            Map<NodeAddress, NodeRole> roles;
            try {
                roles = ofShards(
                        jedis.clusterShards(), host, target.transport().tls().isPresent());
            } catch (JedisDataException e) {
                // Redis Enterprise has only the older command, which does not tell whether a primary has failed.
                roles = ofSlots(Resp.of(jedis.sendCommand(Protocol.Command.CLUSTER, "SLOTS")), host);
            }
            return roles.entrySet().stream()
                    .sorted(Comparator.comparing(node -> node.getValue() != NodeRole.Primary))
                    .map(node -> new ExternalNodeStatus(status(node.getKey()), node.getValue()))
                    .toList();
        }
    }

    private static Map<NodeAddress, NodeRole> ofShards(
            List<ClusterShardInfo> shards, String askedHost, boolean encrypted) {
        Map<NodeAddress, NodeRole> roles = new LinkedHashMap<>();
        for (ClusterShardInfo shard : shards) {
            for (ClusterShardNodeInfo node : shard.getNodes()) {
                boolean primary = "master".equals(node.getRole());
                if ("online".equals(node.getHealth())
                        && !(primary && shard.getSlots().isEmpty())) {
                    boolean tls = node.getTlsPort() != null && (encrypted || node.getPort() == null);
                    int port = (tls ? node.getTlsPort() : Objects.requireNonNullElse(node.getPort(), 0L)).intValue();
                    NodeAddress address = NodeAddress.announced(port, askedHost, node.getEndpoint(), node.getIp());
                    roles.put(address, primary ? NodeRole.Primary : NodeRole.Replica);
                }
            }
        }
        return roles;
    }

    private static Map<NodeAddress, NodeRole> ofSlots(Resp reply, String askedHost) {
        Map<NodeAddress, NodeRole> roles = new LinkedHashMap<>();
        for (Resp range : reply.items()) {
            List<NodeAddress> nodes = SlotRange.of(range, askedHost).nodes();
            nodes.forEach(
                    node -> roles.putIfAbsent(node, node.equals(nodes.get(0)) ? NodeRole.Primary : NodeRole.Replica));
        }
        return roles;
    }

    /** Returns an address in the form that the status of an ExternalRedis has. */
    private static String status(NodeAddress address) {
        return address.host() + ":" + address.port();
    }

    private String primary(String endpoint, String name, ExternalAccess access) throws Obstacle {
        Target target = sentinel(endpoint, access);
        if (!info(target).isSentinel()) {
            throw new Obstacle(
                    ExternalReady.WRONG_MODE,
                    endpoint + " is a Redis server, not a sentinel; use the sentinels' addresses, usually port"
                            + " 26379, or set mode: Standalone");
        }
        try (Jedis jedis = servers.open(target)) {
            Optional<NodeAddress> address = SentinelEntry.primary(jedis.sentinelGetMasterAddrByName(name));
            if (address.isPresent()) {
                return status(address.get());
            }
            List<Map<String, String>> known = jedis.sentinelMasters();
            throw new Obstacle(
                    ExternalReady.UNKNOWN_PRIMARY,
                    "spec.sentinel.primaryName: " + endpoint + " does not monitor a primary named " + name
                            + (known.isEmpty()
                                    ? ", or any other; add one with SENTINEL MONITOR"
                                    : "; use one of the primaries that it monitors: "
                                            + known.stream()
                                                    .map(primary -> primary.get("name"))
                                                    .sorted()
                                                    .collect(Listing.names())));
        }
    }

    /** Returns the running replicas that the first reachable sentinel knows; none if no sentinel tells. */
    List<String> monitoredReplicas(ExternalRedisSpec spec, ExternalAccess access) {
        for (String endpoint : ExternalAddresses.endpoints(spec)) {
            try (Jedis jedis = servers.open(sentinel(endpoint, access))) {
                return jedis.sentinelReplicas(spec.getSentinel().getPrimaryName()).stream()
                        .map(SentinelEntry::new)
                        .filter(replica -> !replica.isDown())
                        .map(replica -> status(replica.address()))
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

    InfoReply info(Target target) throws Obstacle {
        try (Jedis jedis = servers.open(target)) {
            InfoReply info = InfoReply.parse(jedis.info());
            if (!anyVersion && !info.isValkey() && !info.version().matches("([7-9]|[1-9]\\d+)(\\..*)?")) {
                throw new Obstacle(
                        ExternalReady.VERSION_TOO_OLD,
                        target.address() + " runs " + info.server()
                                + "; policies need Redis 7.0 or Valkey 8.0, or later");
            }
            return info;
        }
    }
}
