package io.redtier.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.springframework.cache.Cache;
import org.springframework.util.function.SingletonSupplier;

/**
 * A provider's cache for one call. The call stores nothing if a policy has arrived since it began. A failure of the provider is a
 * miss, so that the method still runs. Thread-safe.
 */
final class ProviderCall implements Cache {
    private final ProviderCache state;
    private final long version;
    private final Cache target;
    private final boolean deferredWrites;
    private volatile boolean failed;

    ProviderCall(ProviderCache state, long version, Cache target, boolean deferredWrites) {
        this.state = state;
        this.version = version;
        this.target = target;
        this.deferredWrites = deferredWrites;
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public Object getNativeCache() {
        return target.getNativeCache();
    }

    private boolean isUsable(Object key) {
        return !failed && key != null && state.isUsable(version, key);
    }

    /** Returns null if the provider is bypassed or fails. */
    private <R> R attempt(Object key, Supplier<R> operation) {
        try {
            return isUsable(key) ? operation.get() : null;
        } catch (RuntimeException e) {
            fail(e);
            return null;
        }
    }

    private void fail(Throwable failure) {
        failed = true;
        state.warn(failure);
    }

    @Override
    public ValueWrapper get(Object key) {
        return attempt(key, () -> target.get(key));
    }

    @Override
    public <T> T get(Object key, Class<T> type) {
        return attempt(key, () -> target.get(key, type));
    }

    @Override
    public <T> T get(Object key, Callable<T> loader) {
        SingleLoad<T> load = new SingleLoad<>(key, loader);
        if (isUsable(key)) {
            try {
                return target.get(key, () -> storable(key, load.result()));
            } catch (RuntimeException e) {
                if (load.failure == null && isUsable(key)) {
                    fail(e);
                }
            }
        }
        return load.result();
    }

    @Override
    public CompletableFuture<?> retrieve(Object key) {
        CompletableFuture<?> found = attempt(key, () -> target.retrieve(key));
        return found == null
                ? null
                : found.exceptionally(failure -> {
                    fail(failure);
                    return null;
                });
    }

    @Override
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
        Supplier<CompletableFuture<T>> load = SingletonSupplier.of(() -> PolicyCache.asFuture(loader));
        CompletableFuture<T> found =
                attempt(key, () -> target.retrieve(key, () -> load.get().thenApply(value -> storable(key, value))));
        return found == null
                ? load.get()
                : found.exceptionallyCompose(failure -> load.get().thenApply(value -> {
                    if (isUsable(key)) {
                        fail(failure);
                    }
                    return value;
                }));
    }

    /** An exception is the only way to keep a provider from storing a loader's result. */
    private <T> T storable(Object key, T value) {
        if (!isUsable(key)) {
            throw new CancellationException("the cache was invalidated during the load");
        }
        return value;
    }

    /** Stores the result of a miss. */
    @Override
    public void put(Object key, Object value) {
        write(() -> store(key, value));
    }

    /** Stores a changed value, or else evicts the previous value. */
    void replace(Object key, Object value) {
        write(() -> {
            if (!store(key, value)) {
                state.evict(key, false);
            }
        });
    }

    private boolean store(Object key, Object value) {
        Boolean stored = attempt(key, () -> {
            target.put(key, value);
            return true;
        });
        return stored != null;
    }

    @Override
    public ValueWrapper putIfAbsent(Object key, Object value) {
        return attempt(key, () -> target.putIfAbsent(key, value));
    }

    @Override
    public void evict(Object key) {
        write(() -> state.evict(key, false));
    }

    @Override
    public void clear() {
        evict(LaterPuts.ANY_KEY);
    }

    private void write(Runnable write) {
        if (deferredWrites) {
            Transactions.afterCommit(write, () -> {});
        } else {
            write.run();
        }
    }

    /** Runs a loader once, whether the provider fails before or after the load. */
    private static final class SingleLoad<T> {
        private final Object key;
        private final Callable<T> loader;
        private volatile boolean done;
        private volatile T value;
        private volatile Exception failure;

        SingleLoad(Object key, Callable<T> loader) {
            this.key = key;
            this.loader = loader;
        }

        T result() {
            if (!done) {
                try {
                    value = loader.call();
                } catch (Exception e) {
                    failure = e;
                }
                done = true;
            }
            if (failure != null) {
                throw new ValueRetrievalException(key, loader, failure);
            }
            return value;
        }
    }
}
