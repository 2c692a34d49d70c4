package io.redtier.spring.cache;

import io.redtier.runtime.CacheLoadException;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.objects.ObjectCache;
import java.lang.reflect.Type;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.springframework.cache.support.NullValue;
import org.springframework.cache.support.SimpleValueWrapper;

/** A cache of the policy document, as Spring calls it. Thread-safe. */
class PolicyCache implements AdaptableCache {
    private static final Runnable NOTHING = () -> {};

    private final String name;
    private final RedtierCacheManager manager;
    private final ObjectCache objects;
    private final boolean transactionAware;

    private record Evicted(String cache, Object key) {}

    /**
     * @param objects          the cache for the type that the caller declares
     * @param transactionAware whether {@link #put}, {@link #evict} and {@link #clear} wait for the commit
     */
    PolicyCache(String name, RedtierCacheManager manager, ObjectCache objects, boolean transactionAware) {
        this.name = name;
        this.manager = manager;
        this.objects = objects;
        this.transactionAware = transactionAware;
    }

    /**
     * Returns this cache for one call of an annotated method.
     *
     * @param isRead         whether what is put is the result of a miss, not a change
     * @param deferredWrites whether writes wait for the commit even if those of this cache do not
     * @param view           adds the tags and the TTL of the result; null if the method declares neither
     */
    @Override
    public PolicyCache forCall(Type type, boolean isRead, boolean deferredWrites, UnaryOperator<ObjectCache> view) {
        ObjectCache plain = manager.objects(name, type);
        ObjectCache typed = view == null ? plain : view.apply(plain);
        boolean deferred = transactionAware || deferredWrites;
        return isRead
                ? new CachedCall(name, manager, typed, deferred)
                : new PolicyCache(name, manager, typed, deferred);
    }

    @Override
    public PolicyCache recordingIn(ReactiveEvictions evictions, boolean deferredWrites) {
        return new PolicyCache(name, manager, objects, transactionAware || deferredWrites) {
            @Override
            Runnable beginEviction(Object key) {
                Runnable eviction = super.beginEviction(key);
                evictions.add(new Evicted(name, key), LaterPuts.watch(manager.redtier(), name, key), eviction);
                return eviction;
            }
        };
    }

    /** Returns the action that evicts a key, or all keys for {@link LaterPuts#ANY_KEY}. */
    Runnable beginEviction(Object key) {
        return LaterPuts.ANY_KEY.equals(key) ? objects::clear : () -> objects.evict(SpringKeys.of(key));
    }

    ObjectCache objects() {
        return objects;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Object getNativeCache() {
        return manager.library(name);
    }

    @Override
    public ValueWrapper get(Object key) {
        return wrapped(objects.find(SpringKeys.of(key)));
    }

    /** An entry of another type is a miss. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T get(Object key, Class<T> type) {
        Lookup<Object> found = (type == null ? objects : manager.objects(name, type)).find(SpringKeys.of(key));
        return found == null ? null : (T) found.value();
    }

    /** With {@code sync = true}: of all instances that miss, one calls the method. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T get(Object key, Callable<T> loader) {
        try {
            return (T) objects.get(SpringKeys.of(key), () -> {
                try {
                    return loader.call();
                } catch (RuntimeException e) {
                    throw new ValueRetrievalException(key, loader, e);
                }
            });
        } catch (CacheLoadException e) {
            throw new ValueRetrievalException(key, loader, e.getCause());
        }
    }

    @Override
    public CompletableFuture<?> retrieve(Object key) {
        return objects.findAsync(SpringKeys.of(key)).thenApply(PolicyCache::wrapped);
    }

    /** With {@code sync = true}, for a method that returns a future or a type of Reactor. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        return (CompletableFuture<T>) asFuture(() -> objects.getAsync(
                        SpringKeys.of(key), () -> loader.get().thenApply(value -> value), CallingThread.mayBlock())
                .toCompletableFuture());
    }

    /** Callers of methods that return futures expect failures in the future. */
    static <T> CompletableFuture<T> asFuture(Supplier<CompletableFuture<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void put(Object key, Object value) {
        write(objects.preparePut(SpringKeys.of(key), unwrapped(value)), NOTHING);
        cancelEviction(key);
    }

    @Override
    public ValueWrapper putIfAbsent(Object key, Object value) {
        Lookup<Object> existing = objects.putIfAbsent(SpringKeys.of(key), unwrapped(value));
        if (existing == null) {
            cancelEviction(key);
        }
        return wrapped(existing);
    }

    private void cancelEviction(Object key) {
        Transactions.cancelEviction(new Evicted(name, key));
        LaterPuts.report(manager.redtier(), name, key);
    }

    @Override
    public void evict(Object key) {
        if (transactionAware) {
            write(beginEviction(key), NOTHING);
        } else {
            evictIfPresent(key);
        }
    }

    /** Evicts immediately, and again after a transaction. False says that it is unknown whether there was an entry. */
    @Override
    public boolean evictIfPresent(Object key) {
        Transactions.evictTwice(new Evicted(name, key), beginEviction(key));
        return false;
    }

    @Override
    public void clear() {
        if (transactionAware) {
            write(beginEviction(LaterPuts.ANY_KEY), NOTHING);
        } else {
            invalidate();
        }
    }

    /** Clears immediately, and again after a transaction. False says that it is unknown whether there were entries. */
    @Override
    public boolean invalidate() {
        Transactions.evictTwice(name, beginEviction(LaterPuts.ANY_KEY));
        return false;
    }

    /** @param rolledBack runs instead if the write waits for a transaction that does not commit */
    void write(Runnable write, Runnable rolledBack) {
        if (transactionAware) {
            Transactions.afterCommit(write, rolledBack);
        } else {
            write.run();
        }
    }

    static ValueWrapper wrapped(Lookup<Object> found) {
        return found == null ? null : new SimpleValueWrapper(found.value());
    }

    private static Object unwrapped(Object value) {
        return value instanceof NullValue ? null : value;
    }
}
