package io.redtier.runtime.redis;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.args.Rawable;
import redis.clients.jedis.args.RawableFactory;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends many calls of one thread in one round trip per node. Each has its own reply: the failure of one does not
 * affect the others. Stateless.
 */
public final class PipelinedCalls {
    private static final Rawable START = RawableFactory.from(0);

    private PipelinedCalls() {}

    /**
     * Runs script calls that must run once; they are merged where possible. A call with an unknown outcome is not
     * repeated.
     *
     * @param meanwhile is run while the replies are on their way, but on a Redis Cluster: never, once or more than once
     * @return for each call a reply as of {@link RedisConnection#eval}, or a {@link RedisUnavailableException}
     */
    public static List<Object> eval(RedisConnection redis, List<ScriptCall> calls, Runnable meanwhile) {
        BulkCall bulk = new BulkCall(calls, meanwhile);
        try {
            return withUnavailable(redis, redis.call(client -> client.executeCommand(bulk), Repeat.UNSAFE));
        } catch (RedisUnavailableException e) {
            return Collections.nCopies(calls.size(), e);
        }
    }

    /**
     * Reads Strings of any slots. On a Redis Cluster the primaries are asked, whatever {@code from} says.
     *
     * @param keys    one or more
     * @param longest so many bytes are read of a longer one; 1 or more
     * @return for each key a byte[], null where there is no String, or a {@link RedisUnavailableException}
     */
    public static List<Object> readStarts(RedisConnection redis, ReadFrom from, List<String> keys, int longest) {
        List<CommandObject<Object>> reads = new ArrayList<>(keys.size());
        for (String key : keys) {
            reads.add(readStart(key, longest, redis.isClustered()));
        }
        BulkCall bulk = new BulkCall(reads);
        try {
            List<Object> found = withUnavailable(
                    redis,
                    redis.isClustered()
                            ? redis.call(client -> client.executeCommand(bulk), Repeat.READ)
                            : redis.read(from, keys.get(0), client -> client.executeCommand(bulk)));
            found.replaceAll(PipelinedCalls::string);
            return found;
        } catch (RedisUnavailableException e) {
            return Collections.nCopies(keys.size(), e);
        }
    }

    /** @param routed whether Jedis needs the slot of the key, whose computation costs as much as all the rest */
    public static CommandObject<Object> readStart(String key, int longest, boolean routed) {
        CommandArguments arguments = new CommandArguments(Command.GETRANGE);
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        if (routed) {
            arguments.key(name);
        } else {
            arguments.add(name);
        }
        arguments.add(START).add(RawableFactory.from(longest - 1));
        return new CommandObject<>(arguments, BuilderFactory.RAW_OBJECT);
    }

    /** How many bytes a String has; 0: there is none. */
    public static long length(RedisConnection redis, String key) {
        return redis.call(client -> client.strlen(key.getBytes(StandardCharsets.UTF_8)), Repeat.READ);
    }

    public static Object string(Object reply) {
        if (reply instanceof RedisUnavailableException e) {
            // Other types count as absent.
            return Failure.of(e).reply().startsWith("WRONGTYPE") ? null : e;
        }
        return reply instanceof byte[] bytes && bytes.length == 0 ? null : reply;
    }

    /** Converts errors to those of single calls. */
    static List<Object> withUnavailable(RedisConnection redis, List<Object> replies) {
        // All calls to a failed node share one error.
        IdentityHashMap<JedisException, RedisUnavailableException> withUnavailable = new IdentityHashMap<>();
        replies.replaceAll(reply -> reply instanceof JedisException failure
                ? withUnavailable.computeIfAbsent(failure, redis::unavailable)
                : reply);
        return replies;
    }
}
