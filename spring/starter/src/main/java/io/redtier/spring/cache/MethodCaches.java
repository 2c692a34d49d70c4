package io.redtier.spring.cache;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.BasicOperation;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodClassKey;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** Adapts caches to an annotated method and to the type that it returns. Thread-safe. */
final class MethodCaches {

    /** Of spring-context-support, which an application need not have. */
    private static final String TRANSACTION_AWARE =
            "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

    private final Map<MethodClassKey, Type> types = new ConcurrentHashMap<>();
    private final TaggedMethods tags = new TaggedMethods();

    /** Returns the caches for one call: Redtier's with the method's type, all others unchanged. */
    List<Cache> forCall(Collection<? extends Cache> caches, CacheOperationInvocationContext<?> context) {
        List<Cache> typed = new ArrayList<>(caches.size());
        BasicOperation operation = context.getOperation();
        for (Cache cache : caches) {
            boolean deferred = defersWrites(cache);
            Cache target = deferred ? targetOf(cache) : cache;
            boolean adapts = target instanceof AdaptableCache
                    && !(operation instanceof CacheEvictOperation)
                    && (deferred || !(target instanceof CachedCall));
            typed.add(
                    adapts
                            ? ((AdaptableCache) target)
                                    .forCall(
                                            type(context),
                                            operation instanceof CacheableOperation,
                                            deferred,
                                            tags.view(context))
                            : cache);
        }
        return typed;
    }

    /** Returns a cache that records its evictions if it is Redtier's, and any other unchanged. */
    static Cache recordingIn(ReactiveEvictions evictions, Cache cache) {
        boolean deferred = defersWrites(cache);
        Cache target = deferred ? targetOf(cache) : cache;
        return target instanceof AdaptableCache own ? own.recordingIn(evictions, deferred) : cache;
    }

    static boolean defersWrites(Cache cache) {
        return cache.getClass().getName().equals(TRANSACTION_AWARE);
    }

    static Cache targetOf(Cache decorator) {
        return (Cache) ReflectionUtils.invokeMethod(
                ReflectionUtils.findMethod(decorator.getClass(), "getTargetCache"), decorator);
    }

    private Type type(CacheOperationInvocationContext<?> context) {
        Method method = context.getMethod();
        Class<?> target = context.getTarget().getClass();
        return types.computeIfAbsent(
                new MethodClassKey(method, target),
                key -> KotlinDetector.isSuspendingFunction(method)
                        ? TypeOf.resolved(returned(method, target))
                        : values(returned(method, target)));
    }

    private static ResolvableType returned(Method method, Class<?> target) {
        if (!KotlinDetector.isSuspendingFunction(method)) {
            return ResolvableType.forMethodReturnType(method, target);
        }
        // The last parameter of a suspending function says what it returns: Continuation<? super T>.
        Type[] parameters = method.getGenericParameterTypes();
        Type result = ((ParameterizedType) parameters[parameters.length - 1]).getActualTypeArguments()[0];
        return ResolvableType.forType(
                result instanceof WildcardType wildcard ? wildcard.getLowerBounds()[0] : result,
                ResolvableType.forClass(target));
    }

    /** Spring takes values out of these before it caches them. */
    private static Type values(ResolvableType returned) {
        Class<?> raw = returned.resolve(Object.class);
        if (raw == void.class || raw == Void.class) {
            return Object.class;
        }
        if (raw == Optional.class || CompletionStage.class.isAssignableFrom(raw)) {
            return TypeOf.resolved(returned.getGeneric(0));
        }
        ReactiveAdapter reactive = ReactiveAdapterRegistry.getSharedInstance().getAdapter(raw);
        if (reactive != null && !reactive.isMultiValue()) {
            return TypeOf.resolved(returned.getGeneric(0));
        }
        return TypeOf.resolved(
                reactive != null && reactive.isMultiValue()
                        ? ResolvableType.forClassWithGenerics(List.class, returned.getGeneric(0))
                        : returned);
    }
}
