package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.protocol.SlotRange;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds the primary of one slot in a Redis Cluster. Only CLUSTER SLOTS has the addresses that clients must use in all
 * versions, but it repeats them for every range of slots, and can take megabytes. It is therefore sent only when the
 * compact reply to CLUSTER NODES has changed. Not thread-safe.
 */
final class ClusterMap {
    /** CLUSTER NODES does not show a change of cluster-preferred-endpoint-type. */
    private static final long MAX_AGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final int slot;
    private Answer last;

    /** @param members all nodes that serve or replicate slots */
    record Answer(NodeAddress owner, Set<NodeAddress> members, List<String> topology, long nanoTime) {}

    ClusterMap(int slot) {
        this.slot = slot;
    }

    Answer ask(NodeAddress node, RespConnection connection) throws ProblemException {
        List<String> topology;
        try {
            topology = topology(connection.call("CLUSTER", "NODES").text());
        } catch (IOException e) {
            throw ProblemException.of(node, "CLUSTER NODES", e);
        }
        if (last == null || !last.topology().equals(topology) || System.nanoTime() - last.nanoTime() > MAX_AGE_NANOS) {
            last = readSlots(node, connection, topology);
        }
        return last;
    }

    /** Reduces a reply to CLUSTER NODES to what matters for the slot. Redis nodes that agree give equal results. */
    private List<String> topology(String nodes) {
        return ClusterNode.parseAll(nodes).stream()
                .map(node -> node.id() + " " + node.endpoint() + " " + node.has("fail") + " "
                        + SlotRange.parseAll(node.slots()).get(slot))
                .sorted()
                .toList();
    }

    private Answer readSlots(NodeAddress node, RespConnection connection, List<String> topology)
            throws ProblemException {
        Set<NodeAddress> members = new LinkedHashSet<>();
        NodeAddress owner = null;
        try {
            connection.send("CLUSTER", "SLOTS");
            for (int left = connection.readArrayLength(SlotRange.SLOTS); left > 0; left--) {
                SlotRange range = SlotRange.of(connection.read(RespConnection.MAX_VALUE_BYTES), node.host());
                members.addAll(range.nodes());
                if (range.first() <= slot && slot <= range.last()) {
                    owner = range.nodes().get(0);
                }
            }
        } catch (IOException e) {
            throw ProblemException.of(node, "CLUSTER SLOTS", e);
        }
        if (owner == null) {
            throw new ProblemException(
                    Reason.SourceNotPrimary,
                    "no node of the source serves slot " + slot + "; check the source with redis-cli --cluster check");
        }
        return new Answer(owner, members, topology, System.nanoTime());
    }
}
