package io.redtier.relay.api;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import java.util.List;

/**
 * What the relay reports. Facts about the source are up to half a second old. Immutable.
 *
 * @param config the {@link RelayConfig#digest} of the configuration in effect
 * @param shards in the order of the configuration
 */
public record RelayStatus(String config, List<ShardStatus> shards) {

    public RelayStatus {
        shards = List.copyOf(shards);
    }

    /**
     * One shard of the source.
     *
     * @param primary             {@code host:port} of the shard's primary; null while it is unknown
     * @param sourceReplicationId null until the relay has reached the source
     * @param copied              whether a Redis node has loaded a complete copy
     * @param lagMillis           the age of the newest state of the source that a Redis node holds; -1 if unknown
     * @param links               the Redis nodes that are connected
     * @param problem             why the shard is not being followed, or null
     * @param memo                what a restarted relay must know about the copy; null before the first complete copy
     */
    public record ShardStatus(
            int port,
            String primary,
            String sourceReplicationId,
            long sourceOffset,
            long sourceKeys,
            long sourceDataBytes,
            boolean copied,
            long lagMillis,
            List<LinkStatus> links,
            Problem problem,
            String memo) {
        public ShardStatus {
            links = List.copyOf(links);
        }
    }

    /**
     * The replication link of one Redis node.
     *
     * @param node           the node's IP address
     * @param copiedBytes    bytes of the snapshot that the node has received; 0 after a partial resynchronization
     * @param totalBytes     the size of the snapshot; an estimate while a diskless transfer runs
     * @param bytesPerSecond the average rate of the snapshot's transfer
     * @param lagBytes       how far the node is behind the source; -1 if unknown
     * @param lagMillis      the age of the newest state of the source that the node holds; -1 if unknown
     */
    public record LinkStatus(
            String node,
            State state,
            long copiedBytes,
            long totalBytes,
            long bytesPerSecond,
            long acknowledgedOffset,
            long lagBytes,
            long lagMillis) {}

    /** The progress of a link. */
    public enum State {
        /** The source has not begun to send. */
        @JsonEnumDefaultValue
        Waiting,
        /** The source is sending a snapshot. */
        Copying,
        /** The node has received the snapshot and is loading it. */
        Loading,
        /** The node has a complete copy and receives every write. */
        Streaming
    }

    /**
     * Why a shard is not being followed.
     *
     * @param message  the problem and the remedy, in at most {@link #MAX_LENGTH} characters
     * @param approval the value for {@code redtier.io/approve} that resolves the problem, or null
     */
    public record Problem(Reason reason, String message, String approval) {
        public static final int MAX_LENGTH = 512;

        public Problem {
            message = message.length() > MAX_LENGTH
                    ? message.substring(0, MAX_LENGTH / 2 - 3) + "..."
                            + message.substring(message.length() - MAX_LENGTH / 2)
                    : message;
        }
    }

    /** The kinds of problems. */
    public enum Reason {
        SourceUnreachable,
        AuthenticationFailed,
        ReplicationDenied,
        SourceNotPrimary,
        ResyncNeedsApproval,
        SlotsChanged,
        RdbVersionTooNew,
        SourceTooLarge,
        @JsonEnumDefaultValue
        TransferFailed
    }

    /**
     * Parses a status.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static RelayStatus fromJson(String json) {
        return Json.read(json, RelayStatus.class);
    }

    /** Returns the reply to {@code RELAY STATUS}. */
    public String toJson() {
        return Json.write(this);
    }
}
