package io.redtier.runtime.trace;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Cache;
import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.Lock;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import java.util.concurrent.CompletionStage;

/** Adds tracing to the library's handles. Without tracing it returns each handle unchanged, so calls cost nothing more. */
public record TracedHandles(Tracing tracing) {

    public boolean isOff() {
        return tracing.equals(Tracing.NONE);
    }

    public <T> Cache<T> cache(String name, Cache<T> cache) {
        return isOff() ? cache : new TracedCache<>(name, cache, tracing);
    }

    public <T> ProxyCache<T> asyncCache(String name, ProxyCache<T> cache) {
        return isOff() ? cache : new TracedAsyncCache<>(name, cache, null, tracing);
    }

    public Lock lock(String name, Lock lock) {
        return isOff() ? lock : new TracedLock(name, lock, tracing);
    }

    public AsyncLock asyncLock(String name, AsyncLock lock) {
        return isOff() ? lock : new TracedAsyncLock(name, lock, tracing);
    }

    public ProxyRateLimiter limiter(ProxyRateLimiter limiter) {
        return isOff() ? limiter : new TracedLimiter(limiter, tracing);
    }

    /** @param blocking tells which requests match a limit */
    public AsyncRateLimiter asyncLimiter(AsyncRateLimiter limiter, ProxyRateLimiter blocking) {
        return isOff() ? limiter : new TracedAsyncLimiter(limiter, new TracedLimiter(blocking, tracing), tracing);
    }

    public DistributedSemaphore semaphore(String name, DistributedSemaphore semaphore) {
        return isOff() ? semaphore : new TracedSemaphore(name, semaphore, tracing);
    }

    /** Returns a stage whose callbacks run in the context of the calling thread. */
    public <R> CompletionStage<R> stage(CompletionStage<R> stage) {
        return isOff() ? stage : TracedCalls.inContext(tracing.current(), stage);
    }
}
