package io.redtier.backup;

import io.redtier.runtime.protocol.ClusterNode;
import io.redtier.runtime.protocol.ErrorReplyException;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.runtime.protocol.SnapshotEnd;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A connection to a Redis node, over which a snapshot is requested as a replica does. Not thread-safe. */
final class SnapshotSource implements AutoCloseable {
    /** Redis sends a newline at least every ten seconds while it prepares a snapshot. */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private final RespConnection connection;

    private SnapshotSource(RespConnection connection) {
        this.connection = connection;
    }

    static SnapshotSource open(String host, int port, RedisCredentials login) throws IOException {
        SnapshotSource source = new SnapshotSource(RespConnection.open(host, port, login.tls(), SILENCE));
        try {
            Optional<String> password = login.password();
            Optional<String> user = login.user();
            if (password.isPresent() && user.isPresent()) {
                source.require("AUTH", user.get(), password.get());
            } else if (password.isPresent()) {
                source.require("AUTH", password.get());
            }
            return source;
        } catch (IOException e) {
            source.close();
            throw e;
        }
    }

    /** Returns the memory that the Redis node uses, in bytes. */
    long usedMemory() throws IOException {
        return InfoReply.parse(require("INFO", "memory")).number("used_memory");
    }

    /**
     * Returns the slots of the node's shard, such as {@code 0-5460,6000}; null outside Cluster mode.
     *
     * @throws IOException also while slots are being migrated, because a snapshot could then miss a key
     */
    String slots() throws IOException {
        List<ClusterNode> nodes =
                attempt("CLUSTER", "NODES").map(ClusterNode::parseAll).orElse(null);
        if (nodes == null) {
            return null;
        }
        ClusterNode self = ClusterNode.self(nodes)
                .orElseThrow(() -> new IOException("the Redis node is missing from its own CLUSTER NODES reply"));
        ClusterNode primary = nodes.stream()
                .filter(node -> node.id().equals(self.primaryId()))
                .findFirst()
                .orElse(self);
        if (!primary.openSlots().isEmpty() || holdsImportedKeys()) {
            throw new IOException("slots are being migrated");
        }
        return primary.slots();
    }

    /**
     * Returns whether an atomic slot migration has copied keys to this shard. A snapshot includes them, and the restored
     * shard would claim their slots. Replicas do not report the migration, but DBSIZE omits these keys and INFO does not.
     */
    private boolean holdsImportedKeys() throws IOException {
        // The field is missing before Redis 8.4. DBSIZE also omits keys that are being trimmed, but so does a snapshot.
        String trimming =
                InfoReply.parse(require("CLUSTER", "INFO")).text("cluster_slot_migration_active_trim_running");
        if (!trimming.equals("0")) {
            return false;
        }
        require("MULTI");
        require("DBSIZE");
        require("INFO", "keyspace");
        List<String> replies = connection.call("EXEC").texts();
        return InfoReply.parse(replies.get(1)).keys() > Long.parseLong(replies.get(0));
    }

    /** Copies a snapshot of the current data. The connection cannot be used afterwards. */
    void copyTo(OutputStream to) throws IOException {
        InfoReply server = InfoReply.parse(require("INFO", "server"));
        if (server.isValkey()) {
            // Otherwise Valkey 9 writes the format of 7.2, and aborts at the first hash field with a TTL.
            attempt("REPLCONF", "version", server.version());
        }
        attempt("REPLCONF", "capa", "eof");
        attempt("REPLCONF", "rdb-only", "1");
        connection.send("SYNC");
        try {
            String announcement = connection.readLine();
            while (announcement.isEmpty()) {
                announcement = connection.readLine();
            }
            if (announcement.startsWith("-")) {
                throw rejected("SYNC", announcement.substring(1));
            }
            new SnapshotEnd(announcement).copy(connection, to);
        } catch (EOFException e) {
            throw new IOException("the Redis node aborted the snapshot; it may have restarted or run out of memory", e);
        }
    }

    private String require(String... command) throws IOException {
        try {
            return connection.call(command).text();
        } catch (ErrorReplyException e) {
            throw rejected(command[0], e.getMessage());
        }
    }

    /** Returns nothing if the reply is an error. */
    private Optional<String> attempt(String... command) throws IOException {
        try {
            return Optional.of(connection.call(command).text());
        } catch (ErrorReplyException e) {
            return Optional.empty();
        }
    }

    private static IOException rejected(String command, String error) {
        return new IOException("the Redis node rejected " + command + ": " + error);
    }

    @Override
    public void close() {
        connection.close();
    }
}
