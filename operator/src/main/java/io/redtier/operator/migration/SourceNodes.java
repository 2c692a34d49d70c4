package io.redtier.operator.migration;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalNodeStatus;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.runtime.protocol.InfoReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import redis.clients.jedis.exceptions.JedisException;

/** Open connections to the current Redis nodes of a source. Not thread-safe. */
final class SourceNodes implements AutoCloseable {

    /** A primary, with its slots at the time of connecting. */
    record Primary(Node node, ShardSlots slots) {}

    private final boolean cluster;
    private final List<Node> opened = new ArrayList<>();
    private final List<Primary> primaries = new ArrayList<>();
    private final List<Node> replicas = new ArrayList<>();
    private final List<String> unreachable = new ArrayList<>();

    private SourceNodes(boolean cluster) {
        this.cluster = cluster;
    }

    /**
     * Connects to every primary, and if requested to every replica that can be reached.
     *
     * @throws Obstacle if a primary cannot be found or reached
     */
    static SourceNodes connect(ExternalNodes source, boolean withReplicas) throws Obstacle {
        SourceNodes nodes = new SourceNodes(source.spec().getMode() == Mode.Cluster);
        try {
            Set<String> replicas = new LinkedHashSet<>();
            for (ExternalNodeStatus found : source.discover()) {
                if (found.getRole() == NodeRole.Primary) {
                    Node node = nodes.open(source, found.getAddress());
                    nodes.primaries.add(new Primary(node, nodes.slots(node)));
                } else {
                    replicas.add(found.getAddress());
                }
            }
            if (nodes.primaries.isEmpty()) {
                throw new Obstacle(ExternalReady.NO_PRIMARY, "the source has no primary; repair the source");
            }
            if (withReplicas) {
                // During a failover, the sentinels still name the old primary, which no longer lists its successor.
                replicas.addAll(source.monitoredReplicas());
                // A relay announces port 0.
                replicas.removeIf(address -> ExternalAddresses.port(address) == 0);
                replicas.forEach(address -> nodes.addReplica(source, address));
            }
        } catch (Obstacle | RuntimeException e) {
            nodes.close();
            throw e;
        }
        nodes.primaries.sort(Comparator.comparingInt(primary -> primary.slots().first()));
        return nodes;
    }

    private Node open(ExternalNodes source, String address) throws Obstacle {
        Node node = new Node(address, source.open(address));
        opened.add(node);
        return node;
    }

    /** The address that a replica announces can lead to an unrelated server, which must not be fenced. */
    private void addReplica(ExternalNodes source, String address) {
        try {
            Node node = open(source, address);
            InfoReply info = node.replication();
            // After a failover, the second ID is that of the previous primary.
            if (cluster
                    || List.of(info.replicationId(), info.text("master_replid2"))
                            .contains(primaries.get(0).node().replication().replicationId())) {
                replicas.add(node);
                return;
            }
        } catch (Obstacle | JedisException e) {
            // Reported by unreachable().
        }
        unreachable.add(address);
    }

    /** Reads the current slots of a primary. */
    ShardSlots slots(Node primary) {
        return cluster ? primary.slots() : ShardSlots.NONE;
    }

    boolean isCluster() {
        return cluster;
    }

    /** Returns the primaries in the order of their first slots. */
    List<Primary> shards() {
        return primaries;
    }

    List<Node> primaries() {
        return primaries.stream().map(Primary::node).toList();
    }

    List<Node> replicas() {
        return replicas;
    }

    /** Returns the primaries, and then the replicas. */
    List<Node> all() {
        return Stream.concat(primaries().stream(), replicas.stream()).toList();
    }

    /** Returns the addresses of the replicas that could not be reached. */
    List<String> unreachable() {
        return unreachable;
    }

    @Override
    public void close() {
        opened.forEach(Node::close);
    }
}
