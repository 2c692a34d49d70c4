package io.redtier.spring.cache;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheOperationInvoker;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Spring's interceptor, extended to tell Redtier's caches which method calls them. This works with whatever resolver, cache
 * manager and key generator the application has configured, and leaves caches of other providers as they are.
 */
final class RedtierCacheInterceptor extends CacheInterceptor {
    /** The innermost intercepted call, while Spring resolves its caches. */
    private static final ThreadLocal<Call> CALL = new ThreadLocal<>();

    private static final ClassValue<Boolean> IS_REACTIVE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null;
        }
    };

    private final transient MethodCaches methods = new MethodCaches();

    private static final class Call {
        final List<CachedCall> reads = new ArrayList<>(1);
        /** Null unless the method is reactive and evicts. */
        ReactiveEvictions evictions;
    }

    /** Takes over the configuration of the standard interceptor, without creating its beans early. */
    RedtierCacheInterceptor(CacheInterceptor standard) {
        configure(
                () -> new RejectingErrorHandler(standard.getErrorHandler()),
                standard::getKeyGenerator,
                standard::getCacheResolver,
                null);
        setCacheOperationSource(standard.getCacheOperationSource());
    }

    @Override
    protected Collection<? extends Cache> getCaches(
            CacheOperationInvocationContext<CacheOperation> context, CacheResolver resolver) {
        List<Cache> caches = methods.forCall(super.getCaches(context, resolver), context);
        Call call = CALL.get();
        if (call == null) {
            return caches;
        }
        if (context.getOperation() instanceof CacheEvictOperation && ReactiveEvictions.appliesTo(context.getMethod())) {
            if (call.evictions == null) {
                call.evictions = new ReactiveEvictions();
            }
            caches.replaceAll(cache -> MethodCaches.recordingIn(call.evictions, cache));
        }
        List<CachedCall> reads = call.reads;
        CachedCall previous = null;
        for (Cache cache : caches) {
            if (cache instanceof CachedCall read) {
                read.follow(reads.isEmpty() ? null : reads.get(reads.size() - 1));
                reads.add(read);
                if (previous != null) {
                    previous.precede(read);
                }
                previous = read;
            }
        }
        return caches;
    }

    @Override
    protected Object execute(CacheOperationInvoker invoker, Object target, Method method, Object[] arguments) {
        Call outer = CALL.get();
        Call call = new Call();
        List<CachedCall> reads = call.reads;
        CALL.set(call);
        Object result;
        try {
            result = super.execute(() -> invoke(invoker, reads), target, method, arguments);
        } catch (RuntimeException | Error e) {
            end(reads);
            throw e;
        } finally {
            CALL.set(outer);
        }
        if (call.evictions != null) {
            result = call.evictions.attachTo(result, method, target);
        }
        return reads.isEmpty() ? result : endingAfter(result, method, () -> end(reads));
    }

    private static Object invoke(CacheOperationInvoker invoker, List<CachedCall> reads) {
        return reads.isEmpty() ? invoker.invoke() : reads.get(reads.size() - 1).call(invoker::invoke);
    }

    private static void end(List<CachedCall> reads) {
        reads.forEach(CachedCall::end);
    }

    private static Object endingAfter(Object result, Method method, Runnable end) {
        if (result instanceof CompletionStage<?> stage) {
            CompletionStage<?> unused = stage.whenComplete((value, failure) -> end.run());
        } else if (result != null && result.getClass().getName().startsWith("reactor.core.")) {
            return ReactorResults.finallyRunning(result, end);
        } else if (!IS_REACTIVE.get(method.getReturnType())) {
            end.run();
        }
        // The lease of a miss expires if another reactive type puts nothing.
        return result;
    }

    /** Loaded only if the application has Reactor. */
    private static final class ReactorResults {
        static Object finallyRunning(Object result, Runnable end) {
            if (result instanceof Mono<?> mono) {
                return mono.doAfterTerminate(end).doOnCancel(end);
            }
            return result instanceof Flux<?> flux ? flux.doAfterTerminate(end).doOnCancel(end) : result;
        }
    }
}
