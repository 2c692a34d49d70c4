package io.redtier.runtime.cache.handle;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.CacheVersion;
import io.redtier.runtime.cache.EntryEncoder;
import io.redtier.runtime.cache.ValueWrite;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the versions that a cache's values depend on, and extends their TTL. Calls throw {@link RedisUnavailableException}. */
public final class StoredVersions<T> {
    private static final Script EXTEND = Script.load("cache_extend");

    private final PolicySteps<T> steps;
    private final CacheSnapshot<T> cache;

    /** @param cache null if it is not active */
    StoredVersions(PolicySteps<T> steps, CacheSnapshot<T> cache) {
        this.steps = steps;
        this.cache = cache;
    }

    /** Stores a marker unless the key has one. Returns the key's marker; null if there is none, and the cache stores nothing. */
    public @Nullable T putIfAbsent(String key, T marker, Duration ttl) {
        if (cache == null || cache.policy().overBudget() != null) {
            return null;
        }
        CacheVersion version = cache.version();
        EncodedEntry<T> encoded = EntryEncoder.encode(cache, key, marker, version, 0, ttl);
        if (encoded == null) {
            return null;
        }
        ValueWrite write = new ValueWrite(
                cache, cache.store(key), ValueWrite.Kind.IF_ABSENT, Long.toString(version.generation()), encoded);
        return switch (write.run()) {
            case STORED -> marker;
            case NO_MEMORY -> null;
            case LEASE_LOST -> {
                var found = steps.findLatest(key);
                yield found == null ? null : found.value();
            }
        };
    }

    /** Lets a marker live for at least this long, if it exists. */
    public void extend(String key, Duration ttl) {
        if (cache != null) {
            CacheStore store = cache.store(key);
            store.eval(
                    EXTEND,
                    new ScriptBatch.Call(List.of(store.valueKey()), List.of(ScriptValues.bytes(ttl.toMillis()))));
        }
    }
}
