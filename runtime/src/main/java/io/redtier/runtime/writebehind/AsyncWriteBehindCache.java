package io.redtier.runtime.writebehind;

import io.redtier.runtime.AsyncCacheLoader;
import io.redtier.runtime.CacheExpiry;
import io.redtier.runtime.CacheTagger;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.load.LoadContext;
import io.redtier.runtime.proxy.CacheSteps.Claim;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.writebehind.PendingWrites.Site;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Does what a {@link WriteBehindCache} does, for callers that hold no thread while they wait. Where changes are written
 * behind, looking for them and recording them holds a thread of the callbacks.
 */
final class AsyncWriteBehindCache<T> implements ProxyCache<T> {
    private final WriteBehindCache<T> changes;
    private final ProxyCache<T> values;
    private final PendingWrites<T> pendingWrites;
    private final AsyncOperations operations;

    /** @param values the cache */
    AsyncWriteBehindCache(
            WriteBehindCache<T> changes,
            ProxyCache<T> values,
            PendingWrites<T> pendingWrites,
            AsyncOperations operations) {
        this.changes = changes;
        this.values = values;
        this.pendingWrites = pendingWrites;
        this.operations = operations;
    }

    @Override
    public CompletionStage<Lookup<T>> get(String key, AsyncCacheLoader<? extends T> loader) {
        List<Site> sites = changes.sites();
        return values.get(key, sites.isEmpty() ? loader : one -> load(sites, one, loader));
    }

    private CompletionStage<T> load(List<Site> sites, String key, AsyncCacheLoader<? extends T> loader) {
        Supplier<CompletionStage<T>> origin =
                LoadContext.carry(() -> loader.load(key).thenApply(value -> value));
        return CompletableFuture.supplyAsync(
                        () -> pendingWrites.serve(changes.waiting(sites, key)), operations::executeForCaller)
                .thenCompose(
                        waiting -> waiting == null ? origin.get() : CompletableFuture.completedFuture(waiting.value()));
    }

    @Override
    public CompletionStage<Claim<T>> claim(String key) {
        List<Site> sites = changes.sites();
        return sites.isEmpty()
                ? values.claim(key)
                : values.claim(key).thenApplyAsync(claim -> orPending(sites, key, claim), operations.callbacks());
    }

    /** The origin lacks a change that waits to be written, so that change replaces the load. */
    private Claim<T> orPending(List<Site> sites, String key, Claim<T> claim) {
        Lookup<T> waiting = claim.found() == null ? pendingWrites.serve(changes.waiting(sites, key)) : null;
        if (waiting == null) {
            return claim;
        }
        if (claim.lease() != null) {
            claim.lease().store(waiting.value(), ChronoUnit.FOREVER.getDuration());
        }
        return new Claim<>(new Found<>(waiting.value(), waiting.source(), false), null);
    }

    @Override
    public CompletionStage<Boolean> put(String key, T value) {
        if (changes.sites().isEmpty()) {
            return values.put(key, value);
        }
        return operations.run(() -> CompletableFuture.supplyAsync(
                        () -> changes.isNoted(key, value), operations::executeForCaller)
                .thenCompose(noted -> noted ? CompletableFuture.completedFuture(true) : values.put(key, value)));
    }

    @Override
    public CompletionStage<Boolean> invalidate(String key) {
        return values.invalidate(key);
    }

    @Override
    public CompletionStage<Boolean> invalidateAll() {
        return values.invalidateAll();
    }

    @Override
    public ProxyCache<T> tagged(String... tags) {
        return changes.async(values.tagged(tags), operations);
    }

    @Override
    public ProxyCache<T> taggedBy(CacheTagger<? super T> tagger) {
        return changes.async(values.taggedBy(tagger), operations);
    }

    @Override
    public ProxyCache<T> withTtl(CacheExpiry<? super T> expiry) {
        return changes.async(values.withTtl(expiry), operations);
    }

    @Override
    public CompletionStage<Boolean> invalidateTags(Collection<String> tags) {
        return values.invalidateTags(tags);
    }
}
