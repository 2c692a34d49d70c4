package io.redtier.operator.migration;

import io.redtier.runtime.protocol.InfoReply;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** An open connection to a Redis node of the source or of the copy. Not thread-safe. */
final class Node implements AutoCloseable {

    private final String name;
    private final Jedis jedis;
    private int database;

    /** @param name the address or the pod, for messages */
    Node(String name, Jedis jedis) {
        this.name = name;
        this.jedis = jedis;
    }

    static ProtocolCommand command(String name) {
        return () -> name.getBytes(StandardCharsets.US_ASCII);
    }

    String name() {
        return name;
    }

    Jedis jedis() {
        return jedis;
    }

    InfoReply info() {
        return InfoReply.parse(jedis.info());
    }

    InfoReply replication() {
        return InfoReply.parse(jedis.info("replication"));
    }

    ShardSlots slots() {
        return ShardSlots.parse(jedis.clusterNodes());
    }

    void select(int index) {
        if (index != database) {
            jedis.select(index);
            database = index;
        }
    }

    /** Returns a numeric setting, or nothing if the server does not show it. */
    Optional<Long> setting(String directive) {
        return Optional.ofNullable(settings(directive).get(directive))
                .filter(value -> value.matches("\\d{1,18}"))
                .map(Long::parseLong);
    }

    /** Returns the settings that match a pattern, or none if the server denies CONFIG GET. */
    Map<String, String> settings(String pattern) {
        try {
            return jedis.configGet(pattern);
        } catch (JedisDataException e) {
            if (isTemporary(String.valueOf(e.getMessage()))) {
                throw e;
            }
            return Map.of();
        }
    }

    /** Sends a command, and returns the error reply if there is one. */
    Optional<String> error(String command, String... arguments) {
        try {
            jedis.sendCommand(command(command), arguments);
            return Optional.empty();
        } catch (JedisDataException e) {
            String error = String.valueOf(e.getMessage());
            if (isTemporary(error)) {
                throw e;
            }
            return Optional.of(error);
        }
    }

    /** These errors say nothing about a command or a permission. */
    private static boolean isTemporary(String error) {
        return error.startsWith("BUSY") || error.startsWith("LOADING");
    }

    @Override
    public void close() {
        try {
            jedis.close();
        } catch (JedisException e) {
            // The connection was broken already.
        }
    }
}
