package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.protocol.SentinelEntry;
import io.redtier.runtime.protocol.SlotRange;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Asks the sentinels or the nodes of a Redis Cluster for the primary of one shard. Each question goes to the next server,
 * so that one server with an outdated view cannot hide a failover. Not thread-safe.
 */
final class Directory {
    private final Connector connector;
    private final ClusterMap cluster;
    private List<NodeAddress> servers;
    private int next;

    Directory(Connector connector, String slots) {
        this.connector = connector;
        this.cluster =
                slots == null ? null : new ClusterMap(SlotRange.parseAll(slots).nextSetBit(0));
        this.servers = connector.endpoints();
    }

    /** Returns the number of servers that can be asked. */
    int size() {
        return servers.size();
    }

    /** Returns the primary that the next server names. */
    NodeAddress askNext() throws ProblemException {
        next %= servers.size();
        NodeAddress server = servers.get(next++);
        return switch (connector.source().mode()) {
            case "Sentinel" -> askSentinel(server);
            case "Cluster" -> askClusterNode(server);
            default -> server;
        };
    }

    private NodeAddress askSentinel(NodeAddress sentinel) throws ProblemException {
        String name = connector.source().primaryName();
        try (RespConnection connection = connector.sentinel(sentinel)) {
            List<String> reply =
                    connection.call("SENTINEL", "get-master-addr-by-name", name).texts();
            return SentinelEntry.primary(reply)
                    .orElseThrow(() -> new ProblemException(
                            Reason.SourceNotPrimary,
                            "correct spec.sentinel.primaryName of the ExternalRedis: the sentinel " + sentinel
                                    + " does not monitor " + name));
        } catch (IOException e) {
            throw ProblemException.of(sentinel, "SENTINEL GET-MASTER-ADDR-BY-NAME", e);
        }
    }

    private NodeAddress askClusterNode(NodeAddress node) throws ProblemException {
        try (RespConnection connection = connector.node(node)) {
            ClusterMap.Answer answer = cluster.ask(node, connection);
            Set<NodeAddress> known = new LinkedHashSet<>(connector.endpoints());
            known.addAll(answer.members());
            servers = List.copyOf(known);
            return answer.owner();
        }
    }
}
