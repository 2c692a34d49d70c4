package io.redtier.quarkus.cache;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheManager;
import io.quarkus.cache.CacheResult;
import io.quarkus.cache.runtime.CacheInterceptionContext;
import io.quarkus.cache.runtime.CacheInterceptor;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats {@link CacheInvalidate} and {@link CacheInvalidateAll} after the method and its transaction. Quarkus invalidates
 * only before the method, when other callers can still cache the old rows.
 */
@EvictingMethod
@Interceptor
// Outside of transactions and caches, and inside of @Locked.
@Priority(-40)
public class EvictingMethodInterceptor extends CacheInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(EvictingMethodInterceptor.class);

    private final CacheManager caches;

    @Inject
    EvictingMethodInterceptor(CacheManager caches) {
        this.caches = caches;
    }

    @AroundInvoke
    Object invalidateAgain(InvocationContext call) throws Exception {
        Uni<Void> again = invalidations(call);
        Class<?> returned = call.getMethod().getReturnType();
        if (Uni.class.isAssignableFrom(returned)) {
            return ((Uni<?>) call.proceed()).eventually(() -> again);
        }
        if (CompletionStage.class.isAssignableFrom(returned)) {
            // A copy, because a caller's cancellation would otherwise invalidate before the method has ended.
            CompletionStage<?> invalidated = Uni.createFrom()
                    .completionStage((CompletionStage<?>) call.proceed())
                    .eventually(() -> again)
                    .subscribeAsCompletionStage()
                    .copy();
            return invalidated;
        }
        try {
            return call.proceed();
        } finally {
            again.await().indefinitely();
        }
    }

    /** Derives the keys now, because the method may change its arguments. */
    private Uni<Void> invalidations(InvocationContext call) {
        Uni<Void> all = Uni.createFrom().voidItem();
        for (CacheInvalidateAll binding :
                getInterceptionContext(call, CacheInvalidateAll.class, false).getInterceptorBindings()) {
            if (!refills(call, binding.cacheName())) {
                all = then(
                        all, caches.getCache(binding.cacheName()).orElseThrow().invalidateAll());
            }
        }
        CacheInterceptionContext<CacheInvalidate> keyed = getInterceptionContext(call, CacheInvalidate.class, true);
        for (CacheInvalidate binding : keyed.getInterceptorBindings()) {
            if (!refills(call, binding.cacheName())) {
                Cache cache = caches.getCache(binding.cacheName()).orElseThrow();
                Object key = getCacheKey(
                        cache,
                        binding.keyGenerator(),
                        keyed.getCacheKeyParameterPositions(),
                        call.getMethod(),
                        call.getParameters());
                all = then(all, cache.invalidate(key));
            }
        }
        return all;
    }

    /** Together with {@link CacheResult}, an invalidation replaces a value, which must stay cached. */
    private static boolean refills(InvocationContext call, String cache) {
        CacheResult result = call.getMethod().getAnnotation(CacheResult.class);
        return result != null && result.cacheName().equals(cache);
    }

    /** Never fails, because the caller would take a committed change for a failed one. */
    private static Uni<Void> then(Uni<Void> first, Uni<Void> next) {
        return first.chain(() -> next)
                .onFailure()
                .invoke(e -> LOG.warn(
                        "could not repeat an invalidation after its method, so an old value may be served: {}",
                        e.getMessage()))
                .onFailure()
                .recoverWithNull();
    }
}
