package io.redtier.runtime.objects;

import io.redtier.runtime.CacheLoadException;
import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.format.LabeledEntry;
import io.redtier.runtime.cache.handle.ExclusiveEntry;
import io.redtier.runtime.cache.handle.LabeledCache;
import io.redtier.runtime.context.CapturedContext;
import io.redtier.runtime.key.CacheKey;
import io.redtier.runtime.key.UnstableKeyException;
import io.redtier.runtime.load.Caller;
import io.redtier.runtime.load.LoadContext;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A cache of the policy document for callers of one declared type. A read returns a value equivalent to the one that was
 * stored for an equal key, or it is a miss. No key or value makes a call fail, except a write-behind change; Redis does
 * only with {@code onRedisFailure: Fail}. Thread-safe.
 */
public sealed class ObjectCache permits TracedObjectCache {
    private final Entries entries;
    private final LabeledCache redis;
    private final PendingChanges changes;
    private final LocalFallback fallback;
    private final Executor blockingCalls;

    /** @param fallback null if a cache without a policy keeps nothing */
    ObjectCache(Entries entries, PendingChanges changes, LocalFallback fallback, Executor blockingCalls) {
        this.entries = entries;
        this.redis = entries.redis();
        this.changes = changes;
        this.fallback = fallback;
        this.blockingCalls = blockingCalls;
    }

    ObjectCache(ObjectCache same) {
        this(same.entries, same.changes, same.fallback, same.blockingCalls);
    }

    /**
     * Returns a view of this cache whose values get tags.
     *
     * @param tags derives the tags of a value, which may be null; an IllegalArgumentException says why it is not cached
     */
    public ObjectCache taggedBy(Function<Object, Collection<String>> tags) {
        return new ObjectCache(
                new Entries(entries.name(), redis, entries.codec(), tags, entries.ttl()),
                changes,
                fallback,
                blockingCalls);
    }

    /**
     * Returns a view of this cache whose values get their own TTL.
     *
     * @param ttl as {@link io.redtier.runtime.CacheExpiry}; an IllegalArgumentException says why a value is not cached
     */
    public ObjectCache withTtl(Function<Object, Duration> ttl) {
        return new ObjectCache(
                new Entries(entries.name(), redis, entries.codec(), entries.tags(), ttl),
                changes,
                fallback,
                blockingCalls);
    }

    /** Returns the cached value; null for a miss. */
    public Lookup<Object> find(Object key) {
        CacheKey stable = entries.key(key);
        if (stable == null) {
            return isLocal() ? fallback.find(key, entries.codec().declared()) : null;
        }
        Lookup<Object> hit = entries.serve(stable, redis.find(stable.text()));
        return hit == null ? changes.find(stable) : hit;
    }

    /** As {@link #find}, without blocking. */
    public CompletableFuture<Lookup<Object>> findAsync(Object key) {
        CacheKey stable = entries.key(key);
        if (stable == null) {
            return CompletableFuture.completedFuture(readWithoutRedis(key).hit());
        }
        return redis.findAsync(stable.text()).thenCompose(found -> {
            Lookup<Object> hit = entries.serve(stable, found);
            return hit == null ? pendingAsync(stable) : CompletableFuture.completedFuture(hit);
        });
    }

    /**
     * Begins a cached call without stampede protection. A hit takes one round trip, a miss two.
     *
     * @throws LoadRejectedException if the cache's {@code loadLimit} keeps the method from running
     */
    public Read read(Object key) {
        return splitRead(key).read();
    }

    /**
     * As {@link #read}, with stampede protection and {@code staleIfError}. Other callers wait until the caller ends its miss, for at
     * most {@code maxWait}.
     *
     * @param mayWait is called before this thread would block, and returns whether it may wait for other callers
     */
    public Read readProtected(Object key, BooleanSupplier mayWait) {
        SplitRead unprotected = splitRead(key);
        return new ProtectedRead(entries, changes, unprotected.key(), unprotected, mayWait).read();
    }

    /** As {@link #read}, without blocking. */
    public CompletableFuture<Read> readAsync(Object key) {
        return readAsync(key, false);
    }

    /**
     * As {@link #read}, for a method that returns a stage.
     *
     * @param mayBlock whether the calling thread may wait for Redis. It never waits for the {@code loadLimit}
     */
    public CompletableFuture<Read> readAsync(Object key, boolean mayBlock) {
        return redis.continueForCaller(splitRead(key).readAsync(mayBlock), read -> read.hit() == null)
                .thenApply(ObjectCache::storingOnlyWithContext);
    }

    private static Read storingOnlyWithContext(Read read) {
        return read.hit() == null && CapturedContext.isLost()
                ? new Read(null, value -> read.abandoned(), read.abandoned(), read.load())
                : read;
    }

    private SplitRead splitRead(Object key) {
        return new SplitRead(entries, changes, entries.key(key), () -> readWithoutRedis(key), this::pendingAsync);
    }

    private CompletableFuture<Lookup<Object>> pendingAsync(CacheKey key) {
        return changes.areKept()
                ? CompletableFuture.supplyAsync(() -> changes.find(key), blockingCalls)
                : CompletableFuture.completedFuture(null);
    }

    private Read readWithoutRedis(Object key) {
        if (!isLocal()) {
            redis.countBypass();
            return Read.of(null);
        }
        BiConsumer<Object, Duration> store = fallback.beginLoad(key);
        return new Read(
                fallback.find(key, entries.codec().declared()),
                value -> () -> store.accept(value, entries.localTtl(value)),
                Read.NOTHING,
                null);
    }

    private boolean isLocal() {
        return fallback != null && !redis.hasPolicy();
    }

    /**
     * Returns the cached value or the method's result. Of all callers that miss, one runs the method, in its own thread.
     *
     * @throws CacheLoadException if the method threw a checked exception; unchecked ones pass unchanged
     */
    public Object get(Object key, Callable<Object> method) {
        return lookUp(key, method).value();
    }

    Lookup<Object> lookUp(Object key, Callable<Object> method) {
        CacheKey stable = entries.key(key);
        if (stable == null) {
            Read read = readWithoutRedis(key);
            return read.hit() == null ? stored(read, redis.gatedCalls().call(() -> call(method))) : read.hit();
        }
        Callable<Object> newest = () -> {
            Lookup<Object> pending = changes.find(stable);
            return pending == null ? method.call() : pending.value();
        };
        return new MethodLoad(entries, stable)
                .get(newest, () -> redis.gatedCalls().call(() -> call(newest)));
    }

    /**
     * As {@link #get}, for a method that returns a stage.
     *
     * @param mayBlock whether the calling thread may wait for Redis. If so, the method starts in it, unless the call has
     * waited for another load; else it starts in a thread of the library
     */
    public CompletionStage<Object> getAsync(Object key, Supplier<CompletionStage<Object>> method, boolean mayBlock) {
        return lookUpAsync(key, method, mayBlock).thenApply(Lookup::value);
    }

    CompletionStage<Lookup<Object>> lookUpAsync(
            Object key, Supplier<CompletionStage<Object>> method, boolean mayBlock) {
        CacheKey stable = entries.key(key);
        if (stable == null) {
            Read read = readWithoutRedis(key);
            return read.hit() == null
                    ? redis.gatedCalls().callAsync(Caller.now(), method).thenApply(value -> stored(read, value))
                    : CompletableFuture.completedFuture(read.hit());
        }
        Supplier<CompletionStage<Object>> newest = () -> {
            Supplier<CompletionStage<Object>> origin = LoadContext.carry(method);
            return (mayBlock ? CompletableFuture.completedFuture(changes.find(stable)) : pendingAsync(stable))
                    .thenCompose(pending ->
                            pending == null ? origin.get() : CompletableFuture.completedFuture(pending.value()));
        };
        return new MethodLoad(entries, stable).getAsync(newest, mayBlock);
    }

    private Lookup<Object> stored(Read read, Object value) {
        read.prepareStore(value).run();
        return new Lookup<>(value, isLocal() ? Lookup.Source.LOADED : Lookup.Source.BYPASS);
    }

    private Object call(Callable<Object> method) {
        try {
            return method.call();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new CacheLoadException(entries.name(), "(not cached)", e);
        }
    }

    /** Encodes a changed value now, and returns the action that stores it. A value that cannot be stored evicts the key. */
    public Runnable preparePut(Object key, Object value) {
        CacheKey stable = entries.key(key);
        LabeledEntry entry = stable == null ? null : entries.encode(stable, value);
        return () -> {
            if (changes.record(key, value)) {
                return;
            }
            if (fallback != null && !redis.receivesChange()) {
                fallback.put(key, value, entries.localTtl(value));
            } else if (entry == null) {
                evict(key);
            } else {
                redis.blocking().put(stable.text(), entry);
            }
        };
    }

    /** Stores a value unless the key has one, and returns that one. Of concurrent callers, one gets null. */
    public Lookup<Object> putIfAbsent(Object key, Object value) {
        CacheKey stable = entries.key(key);
        ExclusiveEntry exclusive = stable == null ? null : redis.exclusive(stable.text());
        if (exclusive == null) {
            return changes.record(key, value) || !isLocal()
                    ? null
                    : fallback.putIfAbsent(key, value, entries.codec().declared());
        }
        changes.expect(value);
        return exclusive.putIfAbsent(
                cached -> {
                    Lookup<Object> hit = entries.serve(stable, cached);
                    return hit == null ? changes.find(stable) : hit;
                },
                () -> changes.record(key, value),
                entries.encode(stable, value));
    }

    /** Removes the value of a key. A load that is under way does not store its result. */
    public void evict(Object key) {
        if (fallback != null) {
            fallback.evict(key);
        }
        if (!redis.receivesChange()) {
            return;
        }
        try {
            redis.blocking().invalidate(CacheKey.of(key).text());
        } catch (UnstableKeyException e) {
            redis.reportUnstableKey(e.getMessage());
            if (e.mayEqualStableKey()) {
                // An equal key may have an entry, and there is no way to name it.
                clear();
            }
        }
    }

    /** Removes all values. */
    public void clear() {
        if (fallback != null) {
            fallback.clear();
        }
        redis.blocking().invalidateAll();
    }
}
