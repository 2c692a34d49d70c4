package io.redtier.runtime.cache;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;

/** Deletes the values and leases of many cache entries with few scripts. */
public final class EntryDeletion {
    /** Redis runs a script without interruption, so a larger one would delay other clients. */
    private static final int ENTRIES_PER_SCRIPT = 100;

    private EntryDeletion() {}

    /** Invalidates one or more entries of one cache, in one round trip. */
    public static void invalidateAll(List<CacheStore> entries, Repeat repeat) {
        CacheStore first = entries.getFirst();
        List<ScriptBatch.Call> calls = entries.stream()
                .gather(Gatherers.windowFixed(first.redis().hasSlots() ? 1 : ENTRIES_PER_SCRIPT))
                .map(some -> invalidateCall(
                        some.stream().map(CacheStore::valueKey).toList(),
                        first.channel(),
                        some.stream().map(CacheStore::message).toList()))
                .toList();
        ScriptBatch.run(first.redis(), CacheStore.INVALIDATE, calls, repeat);
    }

    static ScriptBatch.Call invalidateCall(List<String> valueKeys, String channel, List<String> messages) {
        List<String> keys = new ArrayList<>(valueKeys);
        valueKeys.forEach(key -> keys.add(KeySchema.leaseKey(key)));
        List<byte[]> arguments = new ArrayList<>(List.of(bytes(valueKeys.size())));
        if (!channel.isEmpty()) {
            arguments.add(bytes(channel));
            messages.forEach(message -> arguments.add(bytes(message)));
        }
        return new ScriptBatch.Call(keys, arguments);
    }
}
