package io.redtier.quarkus.cache;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quarkus.arc.Arc;
import io.quarkus.cache.CompositeCacheKey;
import io.quarkus.cache.DefaultCacheKey;
import io.quarkus.cache.runtime.AbstractCache;
import io.quarkus.runtime.BlockingOperationControl;
import io.redtier.quarkus.Workers;
import io.redtier.quarkus.context.SmallRyePropagation;
import io.redtier.quarkus.method.StaticMethods;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.ContextPropagation;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.key.KeyParts;
import io.redtier.runtime.method.TagTemplates;
import io.redtier.runtime.method.TtlExpression;
import io.redtier.runtime.objects.ObjectCache;
import io.smallrye.mutiny.Uni;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;

/** A cache of the policy document, as Quarkus calls it. Thread-safe. */
final class PolicyCache extends AbstractCache {
    private final String name;
    private final List<String> declaredTypes;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Map<Method, MethodCache> byMethod = new ConcurrentHashMap<>();
    private volatile ObjectCache untyped;
    private volatile ContextPropagation propagation;

    /** The tags and the TTL are null if the method declares none. */
    private record MethodCache(ObjectCache objects, TagTemplates tags, TtlExpression ttl) {
        ObjectCache forCall(Object[] arguments) {
            ObjectCache tagged = tags == null ? objects : objects.taggedBy(result -> tags.evaluate(arguments, result));
            return ttl == null ? tagged : tagged.withTtl(result -> ttl.evaluate(arguments, result, Instant.now()));
        }
    }

    /** @param declaredTypes what the cache's annotated methods return, as Jackson writes types */
    PolicyCache(String name, List<String> declaredTypes) {
        this.name = name;
        this.declaredTypes = declaredTypes;
    }

    // Quarkus creates the caches before there is a Redtier.
    private static Redtier redtier() {
        return Arc.container().instance(Redtier.class).get();
    }

    private ContextPropagation propagation() {
        if (propagation == null) {
            propagation = Arc.container().instance(SmallRyePropagation.class).get();
        }
        return propagation;
    }

    private ObjectCache objects(Type type) {
        return redtier().internals().objectCaches().get(name, type, loader);
    }

    private ObjectCache objects(String type) {
        return objects(TypeFactory.defaultInstance().withClassLoader(loader).constructFromCanonical(type));
    }

    /** Returns the cache for the type that the calling method declares. */
    private ObjectCache forCaller() {
        InvocationContext call = CachedMethodInterceptor.takeCall();
        if (call != null) {
            return byMethod.computeIfAbsent(call.getMethod(), this::ofMethod).forCall(call.getParameters());
        }
        // A pending change is plain JSON, and only the annotated methods tell its type.
        return declaredTypes.size() == 1 && isWrittenBehind() ? objects(declaredTypes.get(0)) : untyped();
    }

    private MethodCache ofMethod(Method method) {
        CacheTags tags = method.getAnnotation(CacheTags.class);
        CacheTtl ttl = method.getAnnotation(CacheTtl.class);
        Method named = StaticMethods.withParameterNames(method);
        return new MethodCache(
                objects(CachedMethodInterceptor.valueType(method)),
                tags == null ? null : TagTemplates.parse(tags.value(), named),
                ttl == null ? null : TtlExpression.parse(ttl.value(), named));
    }

    private ObjectCache untyped() {
        if (untyped == null) {
            // Makes the types known, so that entries of the annotated methods can be read without calling them.
            declaredTypes.forEach(this::objects);
            untyped = objects(Object.class);
        }
        return untyped;
    }

    private boolean isWrittenBehind() {
        return redtier()
                .document()
                .map(document -> document.caches().get(KeySchema.cacheName(name)))
                .filter(policy -> policy.strategy() == CacheEntry.Strategy.WriteBehind)
                .isPresent();
    }

    private static Object shared(Object key) {
        Objects.requireNonNull(key, NULL_KEYS_NOT_SUPPORTED_MSG);
        if (key instanceof DefaultCacheKey) {
            return new KeyParts(new Object[0]);
        }
        return key instanceof CompositeCacheKey several ? new KeyParts(several.getKeyElements()) : key;
    }

    @Override
    public String getName() {
        return name;
    }

    /** Of all instances that miss, one calls the method. */
    @SuppressWarnings("unchecked")
    @Override
    public <K, V> Uni<V> get(K key, Function<K, V> method) {
        ObjectCache objects = forCaller();
        Object shared = shared(key);
        return Workers.call(() -> (V) objects.get(shared, () -> method.apply(key)));
    }

    /** The same, and no thread is held while the value is loaded. */
    @SuppressWarnings("unchecked")
    @Override
    public <K, V> Uni<V> getAsync(K key, Function<K, Uni<V>> method) {
        ObjectCache objects = forCaller();
        Object shared = shared(key);
        return Workers.returning(Uni.createFrom()
                .completionStage(() -> objects.getAsync(
                        shared,
                        CallerContext.capture(() -> method.apply(key), propagation()),
                        BlockingOperationControl.isBlockingAllowed()))
                .map(value -> (V) value));
    }

    @Override
    public Uni<Void> invalidate(Object key) {
        Object shared = shared(key);
        return change(() -> untyped().evict(shared));
    }

    @Override
    public Uni<Void> invalidateAll() {
        return change(() -> untyped().clear());
    }

    private static Uni<Void> change(Runnable change) {
        return Workers.call(Executors.callable(() -> Transactions.invalidateTwice(change)))
                .replaceWithVoid();
    }

    /** The keys are in Redis, with those of other applications, and nobody reads them all. */
    @Override
    public Uni<Void> invalidateIf(Predicate<Object> predicate) {
        return Uni.createFrom()
                .failure(new UnsupportedOperationException(
                        "cache \"" + name + "\" is stored in Redis and does not support invalidation by"
                                + " predicate; call invalidate for each key, or invalidateAll"));
    }
}
