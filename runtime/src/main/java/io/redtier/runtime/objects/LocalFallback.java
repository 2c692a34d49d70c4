package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Time;
import java.time.Duration;
import java.util.function.BiConsumer;

/** Keeps the values of a cache without a policy in this process. Evictions reach no other instance. Thread-safe. */
final class LocalFallback {
    private final Cache<Object, Kept> values;
    private final Time time;
    /** Guarded by this. */
    private long changes;

    /** @param ttl null if the value sets no limit */
    private record Kept(Object value, long storedAt, Duration ttl) {
        boolean isExpired(long now) {
            return ttl != null && Duration.ofNanos(now - storedAt).compareTo(ttl) >= 0;
        }
    }

    LocalFallback(ObjectCacheSettings settings, Time time) {
        this.time = time;
        this.values = Caffeine.newBuilder()
                .expireAfterWrite(settings.fallbackTtl())
                .maximumSize(settings.fallbackMaxEntries())
                .ticker(time::nanoTime)
                .executor(Runnable::run)
                .build();
    }

    /** Returns null for a miss. */
    Lookup<Object> find(Object key, JavaType type) {
        Kept found = values.getIfPresent(key);
        return found == null || found.isExpired(time.nanoTime()) || !TypeConformance.conforms(found.value(), type)
                ? null
                : new Lookup<>(found.value(), Lookup.Source.NEAR_HIT);
    }

    /** Returns what stores the result of a load that begins now, unless the cache is changed before. */
    synchronized BiConsumer<Object, Duration> beginLoad(Object key) {
        long before = changes;
        return (value, ttl) -> {
            synchronized (this) {
                if (changes == before) {
                    values.put(key, new Kept(value, time.nanoTime(), ttl));
                }
            }
        };
    }

    synchronized void put(Object key, Object value, Duration ttl) {
        changes++;
        values.put(key, new Kept(value, time.nanoTime(), ttl));
    }

    synchronized Lookup<Object> putIfAbsent(Object key, Object value, JavaType type) {
        Lookup<Object> existing = find(key, type);
        if (existing == null) {
            put(key, value, null);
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
