package io.redtier.runtime.trace;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import java.util.Collection;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Traces an asynchronous cache. Calls share round trips and threads, so each one carries its caller's context.
 *
 * @param views creates the same view as {@code cache}, whose tagger and expiry run in a caller's context; null if the view
 *     has neither
 */
record TracedAsyncCache<T>(String name, ProxyCache<T> cache, Function<TraceSpan, ProxyCache<T>> views, Tracing tracing)
        implements ProxyCache<T> {

    private ProxyCache<T> viewOf(TraceSpan caller) {
        return views == null ? cache : views.apply(caller);
    }

    @Override
    public CompletionStage<Lookup<T>> get(String key, AsyncCacheLoader<? extends T> loader) {
        TraceSpan caller = tracing.current();
        TraceSpan read = caller.child(Operation.CACHE_GET, name);
        return TracedCalls.callAsync(
                caller,
                read,
                () -> viewOf(caller).get(key, traced(read, loader)),
                SpanAttributes::ofLookup,
                lookup -> {});
    }

    @Override
    public CompletionStage<CacheSteps.Claim<T>> claim(String key) {
        TraceSpan caller = tracing.current();
        return TracedCalls.inContext(caller, viewOf(caller).claim(key));
    }

    private <V> AsyncCacheLoader<V> traced(TraceSpan read, AsyncCacheLoader<V> loader) {
        return key -> TracedCalls.withinAsync(read.child(Operation.CACHE_LOAD, name), () -> loader.load(key));
    }

    @Override
    public CompletionStage<Boolean> put(String key, T value) {
        TraceSpan caller = tracing.current();
        return TracedCalls.inContext(caller, viewOf(caller).put(key, value));
    }

    @Override
    public CompletionStage<Boolean> invalidate(String key) {
        return TracedCalls.inContext(tracing.current(), cache.invalidate(key));
    }

    @Override
    public CompletionStage<Boolean> invalidateAll() {
        return TracedCalls.inContext(tracing.current(), cache.invalidateAll());
    }

    @Override
    public CompletionStage<Boolean> invalidateTags(Collection<String> tags) {
        return TracedCalls.inContext(tracing.current(), cache.invalidateTags(tags));
    }

    @Override
    public ProxyCache<T> tagged(String... tags) {
        String[] fixed = tags.clone();
        return new TracedAsyncCache<>(
                name,
                cache.tagged(fixed),
                views == null ? null : caller -> viewOf(caller).tagged(fixed),
                tracing);
    }

    @Override
    public ProxyCache<T> taggedBy(CacheTagger<? super T> tagger) {
        Function<TraceSpan, ProxyCache<T>> tagging = caller ->
                viewOf(caller).taggedBy((key, value) -> TracedCalls.within(caller, () -> tagger.tags(key, value)));
        return new TracedAsyncCache<>(name, cache.taggedBy(tagger), tagging, tracing);
    }

    @Override
    public ProxyCache<T> withTtl(CacheExpiry<? super T> expiry) {
        Function<TraceSpan, ProxyCache<T>> expiring = caller ->
                viewOf(caller).withTtl((key, value) -> TracedCalls.within(caller, () -> expiry.ttl(key, value)));
        return new TracedAsyncCache<>(name, cache.withTtl(expiry), expiring, tracing);
    }
}
