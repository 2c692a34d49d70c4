package io.redtier.spring.cache;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * Spring's interceptor, extended to tell Redtier's caches which method calls them. This works with whatever resolver, cache
 * manager and key generator the application has configured, and leaves caches of other providers as they are.
 */
final class RedtierCacheInterceptor extends CacheInterceptor {
    /** The reads of the innermost intercepted call, while Spring resolves its caches. */
    private static final ThreadLocal<List<CachedCall>> READS = new ThreadLocal<>();

    private final transient MethodCaches methods = new MethodCaches();

    /** Takes over the configuration of the standard interceptor, without creating its beans early. */
    RedtierCacheInterceptor(CacheInterceptor standard) {
        configure(standard::getErrorHandler, standard::getKeyGenerator, standard::getCacheResolver, null);
        setCacheOperationSource(standard.getCacheOperationSource());
    }

    @Override
    protected Collection<? extends Cache> getCaches(
            CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
        List<Cache> caches = methods.forCall(super.getCaches(context, resolver), context);
        List<CachedCall> reads = READS.get();
        for (Cache cache : caches) {
            if (reads != null && cache instanceof CachedCall read) {
                reads.add(read);
            }
        }
        return caches;
    }

    @Override
    protected Object execute(CacheOperationInvoker invoker, Object target, Method method, Object[] arguments) {
        List<CachedCall> outer = READS.get();
        List<CachedCall> reads = new ArrayList<>(1);
        READS.set(reads);
        Object result = null;
        try {
            result = super.execute(invoker, target, method, arguments);
            return result;
        } finally {
            READS.set(outer);
            // The lease of an asynchronous miss expires if nothing is put. Nobody waits for it.
            if (!isAsynchronous(method, result)) {
                reads.forEach(CachedCall::end);
            }
        }
    }

    private static boolean isAsynchronous(Method method, Object result) {
        return result != null
                && (result instanceof CompletionStage
                        || KotlinDetector.isSuspendingFunction(method)
                        || IS_REACTIVE.get(method.getReturnType()));
    }

    private static final ClassValue<Boolean> IS_REACTIVE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null;
        }
    };
}
