package io.redtier.relay;

import io.redtier.relay.api.RelayClient;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.shard.ShardRelay;
import io.redtier.relay.shard.SyncRequest;
import io.redtier.runtime.protocol.RespConnection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one accepted connection: the replication handshake of a Redis node, or the commands of the operator. No command
 * is passed to the source. Confined to one thread.
 */
final class Session {
    private static final Logger LOG = LoggerFactory.getLogger(Session.class);
    private static final int MAX_HANDSHAKE_BYTES = 4096;
    private static final String OK = "+OK\r\n";
    /** In Cluster mode, the nodes redirect the writes of clients to the relay. */
    private static final String READ_ONLY =
            "-READONLY This RedisCluster follows a source, and accepts writes after its promotion.\r\n";

    private static final Set<String> KEY_USERS = Set.of("redtier-replication", RelayClient.USER);

    private enum Role {
        ANONYMOUS,
        NODE,
        OPERATOR
    }

    private final RespConnection connection;
    private final Relay relay;
    private final ShardRelay shard;
    private final Runnable authenticated;
    private Role role = Role.ANONYMOUS;
    private String version;

    Session(RespConnection connection, Relay relay, ShardRelay shard, Runnable authenticated) {
        this.connection = connection;
        this.relay = relay;
        this.shard = shard;
        this.authenticated = authenticated;
    }

    void run() throws IOException {
        while (true) {
            List<String> command = connection
                    .read(role == Role.OPERATOR ? RespConnection.MAX_VALUE_BYTES : MAX_HANDSHAKE_BYTES)
                    .texts();
            if (role == Role.NODE && is(command, 0, "PSYNC") && command.size() == 3 && isOffset(command.get(2))) {
                shard.serve(connection, new SyncRequest(command.get(1), Long.parseLong(command.get(2)), version));
                return;
            }
            if (!command.isEmpty()) {
                connection.write(answer(command));
            }
        }
    }

    private String answer(List<String> command) {
        if (is(command, 0, "PING")) {
            return "+PONG\r\n";
        }
        if (is(command, 0, "AUTH") && command.size() > 1) {
            return authenticate(command.size() > 2 ? command.get(1) : "default", command.get(command.size() - 1));
        }
        if (role == Role.ANONYMOUS && Stream.of("REPLCONF", "PSYNC", "RELAY").anyMatch(name -> is(command, 0, name))) {
            return "-NOAUTH Authentication required.\r\n";
        }
        if (role == Role.NODE && is(command, 0, "REPLCONF")) {
            if (is(command, 1, "VERSION") && command.size() == 3) {
                version = command.get(2);
            }
            return OK;
        }
        if (role == Role.OPERATOR && is(command, 0, "RELAY")) {
            if (is(command, 1, "STATUS")) {
                return RespConnection.bulk(relay.status().toJson());
            }
            if (is(command, 1, "APPLY") && command.size() == 3) {
                return apply(command.get(2));
            }
        }
        return READ_ONLY;
    }

    private String authenticate(String user, String password) {
        Target target = relay.config().target();
        String hash = RelayConfig.hash(password);
        if (matches(hash, RelayConfig.hash(target.operatorKey()))) {
            role = Role.OPERATOR;
        } else if (target.nodeKeyHashes().stream().anyMatch(accepted -> matches(hash, accepted))) {
            role = Role.NODE;
        } else if (KEY_USERS.contains(user)) {
            LOG.warn("{} presented an unknown key for {}", connection.peer(), user);
            return "-WRONGPASS The relay does not know this key.\r\n";
        } else {
            return READ_ONLY;
        }
        authenticated.run();
        return OK;
    }

    private String apply(String json) {
        try {
            relay.apply(RelayConfig.fromJson(json));
            return OK;
        } catch (IllegalArgumentException | IllegalStateException e) {
            return "-ERR " + String.valueOf(e.getMessage()).replaceAll("\\s", " ") + "\r\n";
        }
    }

    private static boolean matches(String hash, String accepted) {
        return MessageDigest.isEqual(hash.getBytes(StandardCharsets.UTF_8), accepted.getBytes(StandardCharsets.UTF_8));
    }

    private static boolean is(List<String> command, int index, String word) {
        return index < command.size()
                && command.get(index).toUpperCase(Locale.ROOT).equals(word);
    }

    private static boolean isOffset(String text) {
        return text.matches("-?\\d{1,18}");
    }
}
