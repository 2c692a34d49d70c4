package io.redtier.runtime.cache.bulk;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.ValueWrite.Outcome;
import io.redtier.runtime.redis.EntryWrites;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Stores a batch of values in one pipeline, or in several if the batch exceeds the instance's allowance.
 *
 * @param outcomes receives the outcome of each key
 */
record BulkWrite(RedisConnection redis, Repeat repeat, BiConsumer<String, Outcome> outcomes) {
    /** More checks of the reserve cost more than the round trip that brings a new allowance. */
    private static final int MAX_CHECKS = 8;

    void run(List<String> keys, Function<String, ValueWrite> writeOf) {
        Map<String, ValueWrite> writes = new LinkedHashMap<>();
        int checks = 0;
        for (String key : keys) {
            ValueWrite write = writeOf.apply(key);
            writes.put(key, write);
            if (write.checksReserve() && ++checks == MAX_CHECKS) {
                send(writes);
                writes.clear();
                checks = 0;
            }
        }
        send(writes);
    }

    private void send(Map<String, ValueWrite> writes) {
        Map<String, ValueWrite> scripted = new LinkedHashMap<>();
        List<EntryWrites.Entry> plain = new ArrayList<>();
        writes.forEach((key, write) -> {
            EntryWrites.Entry entry = write.plain();
            if (entry == null) {
                scripted.put(key, write);
            } else {
                plain.add(entry);
            }
        });
        if (!plain.isEmpty()) {
            try {
                report(scripted, EntryWrites.putAll(redis, plain, CacheStore.STORE, calls(scripted), repeat));
                writes.keySet().stream()
                        .filter(key -> !scripted.containsKey(key))
                        .forEach(key -> outcomes.accept(key, Outcome.STORED));
                return;
            } catch (RedisUnavailableException e) {
                // A rejected SET leaves the previous value, which the script removes.
                if (!ValueWrite.isOutOfMemory(e)) {
                    throw e;
                }
            }
        }
        report(writes, ScriptBatch.run(redis, CacheStore.STORE, calls(writes), repeat));
    }

    private static List<ScriptBatch.Call> calls(Map<String, ValueWrite> writes) {
        return writes.values().stream().map(ValueWrite::call).toList();
    }

    private void report(Map<String, ValueWrite> writes, List<Object> replies) {
        var reply = replies.iterator();
        writes.forEach((key, write) -> outcomes.accept(key, write.outcome(reply.next())));
    }
}
