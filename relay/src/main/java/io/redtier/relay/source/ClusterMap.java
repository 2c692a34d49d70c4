package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.resp.Resp;
import io.redtier.relay.resp.RespConnection;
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
    record Answer(Address owner, Set<Address> members, List<String> topology, long nanoTime) {}

    ClusterMap(int slot) {
        this.slot = slot;
    }

    Answer ask(Address node, RespConnection connection) throws ProblemException {
        List<String> topology;
        try {
            topology = Slots.topology(connection.call("CLUSTER", "NODES").text(), slot);
        } catch (IOException e) {
            throw ProblemException.of(node, "CLUSTER NODES", e);
        }
        if (last == null || !last.topology().equals(topology) || System.nanoTime() - last.nanoTime() > MAX_AGE_NANOS) {
            last = readSlots(node, connection, topology);
        }
        return last;
    }

    private Answer readSlots(Address node, RespConnection connection, List<String> topology) throws ProblemException {
        Set<Address> members = new LinkedHashSet<>();
        Address owner = null;
        try {
            connection.send("CLUSTER", "SLOTS");
            for (int left = connection.readArrayLength(Slots.COUNT); left > 0; left--) {
                List<Resp> columns =
                        connection.read(RespConnection.MAX_VALUE_BYTES).items();
                columns.stream().skip(2).forEach(member -> members.add(address(member, node)));
                if (Integer.parseInt(columns.get(0).text()) <= slot
                        && slot <= Integer.parseInt(columns.get(1).text())) {
                    owner = address(columns.get(2), node);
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

    /** A node that announces no host is reached at the host of the node that was asked. */
    private static Address address(Resp member, Address asked) {
        String host = member.items().get(0).text();
        return new Address(
                host.isEmpty() || host.equals("?") ? asked.host() : host,
                Integer.parseInt(member.items().get(1).text()));
    }
}
