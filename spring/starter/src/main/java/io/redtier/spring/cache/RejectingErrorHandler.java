package io.redtier.spring.cache;

import io.redtier.runtime.LoadRejectedException;
import io.redtier.runtime.async.AsyncOperations;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheErrorHandler;

/** Keeps rejected loads from the application's handler. If that ignored one, Spring would run the method despite the limit. */
record RejectingErrorHandler(CacheErrorHandler application) implements CacheErrorHandler {

    @Override
    public void handleCacheGetError(RuntimeException failure, Cache cache, Object key) {
        if (AsyncOperations.cause(failure) instanceof LoadRejectedException rejection) {
            throw rejection;
        }
        application.handleCacheGetError(failure, cache, key);
    }

    @Override
    public void handleCachePutError(RuntimeException failure, Cache cache, Object key, Object value) {
        application.handleCachePutError(failure, cache, key, value);
    }

    @Override
    public void handleCacheEvictError(RuntimeException failure, Cache cache, Object key) {
        application.handleCacheEvictError(failure, cache, key);
    }

    @Override
    public void handleCacheClearError(RuntimeException failure, Cache cache) {
        application.handleCacheClearError(failure, cache);
    }
}
