package io.redtier.relay.source;

import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.resp.RespConnection;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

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
 */
public record SourceState(
        Address address,
        long nanoTime,
        String runId,
        String replicationId,
        String previousId,
        long previousUntil,
        long backlogFrom,
        long offset,
        long replicasOffset,
        long keys,
        long dataBytes,
        Lifetime lifetime) {

    /** Asks a server, which must be a primary. */
    public static SourceState read(Address address, RespConnection connection) throws ProblemException {
        long now = System.nanoTime();
        try {
            String reply = connection.call("INFO").text();
            return parse(address, now, System.currentTimeMillis(), reply);
        } catch (IOException e) {
            throw ProblemException.of(address, "INFO", e);
        }
    }

    /** Parses the reply to INFO. */
    public static SourceState parse(Address address, long nanoTime, long epochMillis, String reply)
            throws ProblemException {
        Map<String, String> info = new HashMap<>();
        long keys = 0;
        long replicasOffset = Long.MAX_VALUE;
        for (String line : reply.lines().toList()) {
            String[] parts = line.split(":", 2);
            if (parts.length < 2) {
                continue;
            }
            info.put(parts[0], parts[1]);
            if (parts[0].matches("db\\d+")) {
                keys += number(property(parts[1], "keys"));
            } else if (parts[0].matches("slave\\d+") && isOwnReplica(parts[1])) {
                replicasOffset = Math.min(replicasOffset, number(property(parts[1], "offset")));
            }
        }
        if (!"master".equals(info.get("role"))) {
            throw notPrimary(address);
        }
        if ("1".equals(info.get("loading"))) {
            throw ProblemException.of(address, "INFO", new IOException("loading its data"));
        }
        return new SourceState(
                address,
                nanoTime,
                info.getOrDefault("run_id", ""),
                info.getOrDefault("master_replid", ""),
                info.getOrDefault("master_replid2", ""),
                number(info.get("second_repl_offset")),
                "1".equals(info.get("repl_backlog_active"))
                        ? number(info.get("repl_backlog_first_byte_offset"))
                        : Long.MAX_VALUE,
                number(info.get("master_repl_offset")),
                replicasOffset,
                keys,
                number(info.get("used_memory_dataset")),
                new Lifetime(
                        epochMillis,
                        epochMillis - 1000 * number(info.get("uptime_in_seconds")),
                        hasLoadedAof(info),
                        number(info.get("aof_current_size"))));
    }

    /**
     * The base size is 0 after a start without files, until the first rewrite. After a rewrite, only the keys that were
     * loaded from the snapshot at the beginning of the file are evidence.
     */
    private static boolean hasLoadedAof(Map<String, String> info) {
        return number(info.get("aof_base_size")) > 0
                && (number(info.get("aof_last_rewrite_time_sec")) < 0
                        || number(info.get("rdb_last_load_keys_loaded")) > 0);
    }

    static ProblemException notPrimary(Address address) {
        return new ProblemException(
                Reason.SourceNotPrimary,
                "the source is not a primary; unless a failover is in progress, correct the endpoints of the"
                        + " ExternalRedis (" + address + ")");
    }

    /** The links of a relay announce no port. */
    private static boolean isOwnReplica(String properties) {
        return number(property(properties, "port")) != 0
                && property(properties, "state").equals("online");
    }

    private static String property(String properties, String name) {
        return Arrays.stream(properties.split(","))
                .filter(property -> property.startsWith(name + "="))
                .map(property -> property.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }

    private static long number(String text) {
        return text != null && text.matches("-?\\d{1,18}") ? Long.parseLong(text) : 0;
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
