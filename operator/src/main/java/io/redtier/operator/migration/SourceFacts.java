package io.redtier.operator.migration;

import io.redtier.operator.migration.SourceNodes.Primary;
import io.redtier.runtime.protocol.InfoReply;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the checks found out about one primary of the source. Immutable.
 *
 * @param replicationError the reply to PSYNC or REPLCONF, if the primary does not allow replication
 * @param mayCompare whether the primary allows the commands of the comparison
 * @param mayFence whether the primary allows CONFIG GET and CONFIG SET
 * @param databases the configured number of databases, if the primary shows it
 */
record SourceFacts(
        String address,
        InfoReply info,
        ShardSlots slots,
        Optional<String> replicationError,
        boolean mayCompare,
        boolean mayFence,
        Optional<Long> databases) {

    private static final String PROBE = "redtier-probe";

    /** Returns the used memory without the buffers for clients, replicas and the AOF. */
    long dataBytes() {
        long buffers = Stream.of(
                        "mem_replication_backlog", "mem_clients_slaves", "mem_clients_normal", "mem_aof_buffer")
                .mapToLong(info::number)
                .sum();
        return Math.max(0, info.number("used_memory") - buffers);
    }

    /** Examines a primary with commands that change no data and no setting, and start no snapshot. */
    static SourceFacts probe(Primary primary) {
        Node node = primary.node();
        InfoReply info = node.info();
        return new SourceFacts(
                node.name(),
                info,
                primary.slots(),
                node.error("REPLCONF", "listening-port", "0").or(() -> psyncError(node, ServerVersion.of(info))),
                mayCompare(node),
                SourceFence.isAllowed(node),
                node.setting("databases"));
    }

    /**
     * Since 7.0, the server checks the permission and then rejects an offset that is not a number. Older servers would
     * start a snapshot instead, but they check the permission when they queue a command in a transaction.
     */
    private static Optional<String> psyncError(Node node, ServerVersion version) {
        if (version.isAtLeast(7, 0)) {
            return node.error("PSYNC", "?", PROBE).filter(error -> !error.contains("not an integer"));
        }
        if (node.error("MULTI").isPresent()) {
            return Optional.empty(); // The relay finds out.
        }
        Optional<String> error = node.error("PSYNC", "?", "-1");
        node.jedis().sendCommand(Node.command("DISCARD"));
        return error;
    }

    private static boolean mayCompare(Node node) {
        return isAllowed(node.error("SCAN", "0", "COUNT", "1"))
                && isAllowed(node.error("TYPE", PROBE))
                && isAllowed(node.error("MEMORY", "USAGE", PROBE))
                && isAllowed(node.error("STRLEN", PROBE))
                && isAllowed(node.error("WATCH", PROBE))
                && isAllowed(node.error("COMMAND", "INFO", "set"));
    }

    /** A node of a Redis Cluster checks the permission before it redirects. */
    private static boolean isAllowed(Optional<String> error) {
        return error.filter(text -> !text.startsWith("MOVED") && !text.startsWith("ASK"))
                .isEmpty();
    }
}
