package io.redtier.runtime.trace;

import io.redtier.runtime.BulkCacheLoader;
import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.CacheWriter;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.WarmUp;
import io.redtier.runtime.WarmUpKeys;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Traces the reads and loads of a cache. A refresh in the background is a child of the read that caused it. */
record TracedCache<T>(String name, Cache<T> cache, Tracing tracing) implements Cache<T> {

    @Override
    public Lookup<T> get(String key, CacheLoader<? extends T> loader) {
        TraceSpan read = startRead();
        return TracedCalls.call(read, () -> cache.get(key, traced(read, loader)), SpanAttributes::ofLookup);
    }

    @Override
    public <F> Lookup<F> getField(String key, String field, Class<F> type, CacheLoader<? extends T> loader) {
        TraceSpan read = startRead();
        return TracedCalls.call(
                read, () -> cache.getField(key, field, type, traced(read, loader)), SpanAttributes::ofLookup);
    }

    @Override
    public Map<String, Lookup<T>> getAll(Collection<String> keys, BulkCacheLoader<? extends T> loader) {
        TraceSpan read = startRead();
        return TracedCalls.call(read, () -> cache.getAll(keys, tracedBulk(read, loader)), SpanAttributes::ofLookups);
    }

    @Override
    public CompletableFuture<WarmUp> warmUp(WarmUpKeys keys, BulkCacheLoader<? extends T> loader) {
        TraceSpan caller = tracing.current();
        WarmUpKeys inContext = limit -> TracedCalls.within(caller, () -> keys.top(limit));
        return TracedCalls.inContext(caller, cache.warmUp(inContext, tracedBulk(caller, loader)));
    }

    private TraceSpan startRead() {
        return tracing.current().child(Operation.CACHE_GET, name);
    }

    private CacheLoader<T> traced(TraceSpan parent, CacheLoader<? extends T> loader) {
        return key ->
                TracedCalls.<T, Exception>within(parent.child(Operation.CACHE_LOAD, name), () -> loader.load(key));
    }

    private BulkCacheLoader<T> tracedBulk(TraceSpan parent, BulkCacheLoader<? extends T> loader) {
        return keys -> {
            TraceSpan load = parent.child(Operation.CACHE_LOAD, name);
            load.set("redtier.cache.keys", keys.size());
            return TracedCalls.<Map<String, ? extends T>, Exception>within(load, () -> loader.loadAll(keys));
        };
    }

    @Override
    public boolean putAll(Map<String, ? extends T> values) {
        return cache.putAll(values);
    }

    @Override
    public boolean put(String key, T value) {
        return cache.put(key, value);
    }

    @Override
    public boolean put(String key, T value, CacheWriter<? super T> writer) {
        return cache.put(key, value, writer);
    }

    @Override
    public boolean invalidate(String key) {
        return cache.invalidate(key);
    }

    @Override
    public boolean invalidateAll(Collection<String> keys) {
        return cache.invalidateAll(keys);
    }

    @Override
    public boolean invalidateAll() {
        return cache.invalidateAll();
    }

    @Override
    public boolean invalidateTags(Collection<String> tags) {
        return cache.invalidateTags(tags);
    }

    @Override
    public CacheExplanation explain(String key) {
        return cache.explain(key);
    }

    @Override
    public Cache<T> tagged(String... tags) {
        return new TracedCache<>(name, cache.tagged(tags), tracing);
    }

    @Override
    public Cache<T> taggedBy(CacheTagger<? super T> tagger) {
        return new TracedCache<>(name, cache.taggedBy(tagger), tracing);
    }

    @Override
    public Cache<T> withTtl(CacheExpiry<? super T> expiry) {
        return new TracedCache<>(name, cache.withTtl(expiry), tracing);
    }
}
