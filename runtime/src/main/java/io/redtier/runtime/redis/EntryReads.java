package io.redtier.runtime.redis;

import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads cache entries, Strings and Hashes alike: as a list that holds the String, or fields and values in turn, and is
 * empty without an entry. Other types count as no entry. Each method is one round trip, on a Redis Cluster one per
 * node. Stateless.
 */
public final class EntryReads {
    private static final CommandObjects COMMANDS = new CommandObjects(RedisProtocol.RESP2);

    private EntryReads() {}

    /**
     * An entry, and a String read in the same round trip.
     *
     * @param entry  the entry
     * @param string the String, or null
     */
    public record WithString(List<byte[]> entry, byte[] string) {}

    /** One entry. */
    public static List<byte[]> read(RedisConnection redis, ReadFrom from, String key, boolean hash) {
        byte[] name = ScriptValues.bytes(key);
        return redis.read(from, key, client -> orNothing(() -> read(client, name, hash)));
    }

    /** Reads some fields of a Hash: field and value in turn, without absent ones. */
    public static List<byte[]> readFields(RedisConnection redis, ReadFrom from, String key, byte[]... fields) {
        byte[] name = ScriptValues.bytes(key);
        return redis.read(
                from,
                key,
                client -> orNothing(() -> {
                    List<byte[]> values = client.hmget(name, fields);
                    List<byte[]> present = new ArrayList<>();
                    for (int i = 0; i < fields.length; i++) {
                        if (values.get(i) != null) {
                            present.addAll(List.of(fields[i], values.get(i)));
                        }
                    }
                    return present;
                }));
    }

    /** One entry and a String of any slot. */
    public static WithString readWithString(
            RedisConnection redis, ReadFrom from, String key, boolean hash, String other) {
        if (redis.isClustered()) {
            return new WithString(read(redis, from, key, hash), redis.get(other));
        }
        BulkCall both = new BulkCall(List.of(command(key, hash), command(other, false)));
        return redis.read(from, key, client -> {
            List<Object> replies = client.executeCommand(both);
            List<byte[]> string = entryOrThrow(replies.get(1), false);
            return new WithString(entryOrThrow(replies.get(0), hash), string.isEmpty() ? null : string.get(0));
        });
    }

    /**
     * Reads many entries, in the order of their keys; null where a node of a Redis Cluster does not answer. On a Redis
     * Cluster the primaries are read, whatever {@code from} says.
     */
    public static List<List<byte[]>> readAll(RedisConnection redis, ReadFrom from, List<String> keys, boolean hash) {
        BulkCall reads =
                new BulkCall(keys.stream().map(key -> command(key, hash)).toList());
        List<Object> replies = redis.isClustered()
                ? redis.call(client -> client.executeCommand(reads), Repeat.READ)
                : redis.read(from, keys.get(0), client -> client.executeCommand(reads));
        return replies.stream().map(reply -> entry(reply, hash)).toList();
    }

    /** Reads one entry; its reply is for {@link #entryOrFailure}. */
    static CommandObject<?> command(String key, boolean hash) {
        return hash ? allFields(ScriptValues.bytes(key)) : COMMANDS.get(ScriptValues.bytes(key));
    }

    /** Unlike the map of Jedis, the list costs nothing and keeps the order in which a small Hash was written. */
    private static CommandObject<List<byte[]>> allFields(byte[] key) {
        return new CommandObject<>(new CommandArguments(Command.HGETALL).key(key), BuilderFactory.BINARY_LIST);
    }

    /** The entry, or a {@link JedisException}. */
    static Object entryOrFailure(Object reply, boolean hash) {
        try {
            List<byte[]> entry = entry(reply, hash);
            return entry == null ? reply : entry;
        } catch (JedisException e) {
            return e;
        }
    }

    @SuppressWarnings("unchecked")
    private static List<byte[]> entryOrThrow(Object reply, boolean hash) {
        Object entry = entryOrFailure(reply, hash);
        if (entry instanceof JedisException e) {
            throw e;
        }
        return (List<byte[]>) entry;
    }

    @SuppressWarnings("unchecked")
    private static List<byte[]> entry(Object reply, boolean hash) {
        if (reply instanceof JedisException e && !Failure.of(e).isAnswer()) {
            return null;
        }
        return orNothing(() -> {
            if (reply instanceof JedisException refusal) {
                throw refusal;
            }
            return hash ? (List<byte[]>) reply : single((byte[]) reply);
        });
    }

    /** Gives an entry, or throws why there is none. */
    @FunctionalInterface
    private interface Read {
        List<byte[]> reply();
    }

    private static List<byte[]> read(UnifiedJedis client, byte[] key, boolean hash) {
        return hash ? client.executeCommand(allFields(key)) : single(client.get(key));
    }

    private static List<byte[]> orNothing(Read read) {
        try {
            return read.reply();
        } catch (JedisDataException e) {
            if (String.valueOf(e.getMessage()).startsWith("WRONGTYPE")) {
                return List.of();
            }
            throw e;
        }
    }

    private static List<byte[]> single(byte[] value) {
        return value == null ? List.of() : List.of(value);
    }
}
