package io.redtier.runtime.redis;

import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.dispatch.BulkCall;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.CommandObjects;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.params.SetParams;

/** Writes many cache entries that are Strings in one round trip. Stateless. */
public final class EntryWrites {
    private static final CommandObjects COMMANDS = new CommandObjects(RedisProtocol.RESP2);
    private static final Script INVALIDATE = Script.load("cache_invalidate");

    private EntryWrites() {}

    /**
     * What is written.
     *
     * @param key       where
     * @param leaseKey  key of the lease: that of a load ends, that of a writer of the origin stays
     * @param value     what
     * @param ttlMillis for how long, in ms
     * @param channel   of invalidations; empty: none
     * @param message   invalidates the entry
     */
    public record Entry(String key, String leaseKey, byte[] value, long ttlMillis, String channel, String message) {}

    /**
     * Writes all entries in one round trip; not for a Redis Cluster. Plain commands cost the server half as much as a
     * script per entry. Leases of loads end before the values are written, so that an older load cannot overwrite them.
     * Leases of writers of the origin stay.
     *
     * @param calls of the script, which follow in the same round trip
     * @return the replies to these calls
     */
    public static List<Object> putAll(
            RedisConnection redis, List<Entry> entries, Script script, List<ScriptBatch.Call> calls, Repeat repeat) {
        List<CommandObject<?>> commands = new ArrayList<>(2 * entries.size() + 1);
        List<byte[]> leases = entries.stream()
                .map(entry -> ScriptValues.bytes(entry.leaseKey()))
                .toList();
        // With its source: an unknown hash would fail in the middle of the pipeline.
        commands.add(COMMANDS.eval(INVALIDATE.source(), leases, List.of(ScriptValues.bytes(0))));
        for (Entry entry : entries) {
            SetParams ttl = SetParams.setParams().px(entry.ttlMillis());
            commands.add(COMMANDS.set(ScriptValues.bytes(entry.key()), entry.value(), ttl));
            if (!entry.channel().isEmpty()) {
                commands.add(
                        COMMANDS.publish(ScriptValues.bytes(entry.channel()), ScriptValues.bytes(entry.message())));
            }
        }
        calls.forEach(call -> commands.add(new ScriptCall(script, call.keys(), call.args(), null)));
        return redis.call(entries.getFirst().key(), new BulkCall(commands)::executeOrThrow, repeat)
                .subList(commands.size() - calls.size(), commands.size());
    }
}
