package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.NodeAddress;
import io.redtier.runtime.protocol.RespConnection;
import java.io.IOException;

/**
 * What a primary of the source reported in one INFO reply. Immutable.
 *
 * @param nanoTime       when the relay sent the command
 * @param runId          identifies the server process
 * @param previousId     the replication ID before the last failover or restart
 * @param previousUntil  the last offset at which a replica can continue from {@code previousId}
 * @param backlogFrom    the first offset in the replication backlog; {@link Long#MAX_VALUE} without a backlog
 * @param replicasOffset the offset that all of the source's own replicas have acknowledged; {@link Long#MAX_VALUE}
 *                       without replicas
 * @param functions      whether any function is loaded
 */
public record SourceState(
        NodeAddress address,
        long nanoTime,
        String runId,
        String replicationId,
        String previousId,
        long previousUntil,
        long backlogFrom,
        long offset,
        long replicasOffset,
        long keys,
        boolean functions,
        long dataBytes,
        Lifetime lifetime) {

    /** Asks a server, which must be a primary. */
    public static SourceState read(NodeAddress address, RespConnection connection) throws ProblemException {
        long now = System.nanoTime();
        try {
            String reply = connection.call("INFO").text();
            return parse(address, now, System.currentTimeMillis(), reply);
        } catch (IOException e) {
            throw ProblemException.of(address, "INFO", e);
        }
    }

    /** Parses the reply to INFO. */
    public static SourceState parse(NodeAddress address, long nanoTime, long epochMillis, String reply)
            throws ProblemException {
        InfoReply info = InfoReply.parse(reply);
        if (!info.isPrimary()) {
            throw notPrimary(address);
        }
        if (info.isSet("loading")) {
            throw ProblemException.of(address, "INFO", new IOException("loading its data"));
        }
        long replicasOffset = info.replicas().stream()
                .filter(replica -> replica.online() && !replica.address().isRelayLink())
                .mapToLong(InfoReply.Replica::offset)
                .min()
                .orElse(Long.MAX_VALUE);
        return new SourceState(
                address,
                nanoTime,
                info.text("run_id"),
                info.text("master_replid"),
                info.text("master_replid2"),
                info.number("second_repl_offset"),
                info.isSet("repl_backlog_active") ? info.number("repl_backlog_first_byte_offset") : Long.MAX_VALUE,
                info.number("master_repl_offset"),
                replicasOffset,
                info.keys(),
                info.number("number_of_functions") > 0,
                info.number("used_memory_dataset"),
                new Lifetime(
                        epochMillis,
                        epochMillis - 1000 * info.number("uptime_in_seconds"),
                        hasLoadedAof(info),
                        info.number("aof_current_size")));
    }

    /**
     * The base size is 0 after a start without files, until the first rewrite. After a rewrite, only the keys that were
     * loaded from the snapshot at the beginning of the file are evidence.
     */
    private static boolean hasLoadedAof(InfoReply info) {
        return info.number("aof_base_size") > 0
                && (info.number("aof_last_rewrite_time_sec") < 0 || info.number("rdb_last_load_keys_loaded") > 0);
    }

    static ProblemException notPrimary(NodeAddress address) {
        return new ProblemException(
                Reason.SourceNotPrimary,
                "the source is not a primary; unless a failover is in progress, correct the endpoints of the"
                        + " ExternalRedis (" + address + ")");
    }

    /** Returns whether the server has taken over its data from a primary or from a snapshot, and still knows from which. */
    public boolean hasPreviousId() {
        return !previousId.matches("0*");
    }

    /** Returns whether this server will answer {@code PSYNC id from} with a partial resynchronization. */
    public boolean canContinue(String id, long from) {
        return (id.equals(replicationId) || (id.equals(previousId) && from <= previousUntil))
                && from >= backlogFrom
                && from <= offset + 1;
    }
}
