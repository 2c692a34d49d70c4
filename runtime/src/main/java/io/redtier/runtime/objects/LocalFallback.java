package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Time;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps the values of a cache without a policy in this process. Evictions reach no other instance. Thread-safe. */
final class LocalFallback {
    private final Cache<Object, Optional<Object>> values;
    /** Guarded by this. */
    private long changes;

    LocalFallback(ObjectCacheSettings settings, Time time) {
        this.values = Caffeine.newBuilder()
                .expireAfterWrite(settings.fallbackTtl())
                .maximumSize(settings.fallbackMaxEntries())
                .ticker(time::nanoTime)
                .executor(Runnable::run)
                .build();
    }

    /** Returns null for a miss. */
    Lookup<Object> find(Object key, JavaType type) {
        Optional<Object> found = values.getIfPresent(key);
        return found == null || !TypeConformance.conforms(found.orElse(null), type)
                ? null
                : new Lookup<>(found.orElse(null), Lookup.Source.NEAR_HIT);
    }

    /** Returns what stores the result of a load that begins now, unless the cache is changed before. */
    synchronized Consumer<Object> beginLoad(Object key) {
        long before = changes;
        return value -> {
            synchronized (this) {
                if (changes == before) {
                    values.put(key, Optional.ofNullable(value));
                }
            }
        };
    }

    synchronized void put(Object key, Object value) {
        changes++;
        values.put(key, Optional.ofNullable(value));
    }

    synchronized Lookup<Object> putIfAbsent(Object key, Object value, JavaType type) {
        Lookup<Object> existing = find(key, type);
        if (existing == null) {
            put(key, value);
        }
        return existing;
    }

    synchronized void evict(Object key) {
        changes++;
        values.invalidate(key);
    }

    synchronized void clear() {
        changes++;
        values.invalidateAll();
    }
}
