package io.redtier.runtime.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.near.NearCacheBudget;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.lock.Deadlocks;
import io.redtier.runtime.lock.ScheduledRuns;
import io.redtier.runtime.objects.ObjectCaches;
import io.redtier.runtime.policy.ProbeTokens;
import io.redtier.runtime.policy.UntrustedProxies;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.ProxyCache;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.trace.TracedHandles;
import io.redtier.runtime.writebehind.WriteBehindCache;
import java.time.Instant;

/** The parts of an instance that the sidecar and the integrations with frameworks use, and applications do not. Thread-safe. */
public final class Internals {
    private final HandleFactory handles;
    private final ObjectMapper json;
    private final TracedHandles traced;
    private final ObjectCaches objectCaches;

    public Internals(HandleFactory handles, ObjectMapper json, TracedHandles traced, ObjectCaches objectCaches) {
        this.handles = handles;
        this.json = json;
        this.traced = traced;
        this.objectCaches = objectCaches;
    }

    /** Returns the rate limiter. */
    public ProxyRateLimiter limiter() {
        return traced.limiter(handles.limiter());
    }

    /** Returns a non-blocking cache. */
    public <T> ProxyCache<T> asyncCache(String name, Class<T> type) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type)));
    }

    /** Returns a non-blocking cache for a call of the sidecar that has reserved memory for decompression. */
    public <T> ProxyCache<T> asyncCache(String name, Class<T> type, UnpackLimit limit) {
        return traced.asyncCache(name, handles.asyncCache(name, json.constructType(type), limit));
    }

    /** Returns a blocking cache without spans, with access to the changes that wait to be written behind. For the sidecar. */
    public <T> WriteBehindCache<T> blockingCache(String name, Class<T> type) {
        return handles.blockingCache(name, json.constructType(type));
    }

    /** Returns the individual steps of a cache read, for callers that load a value without holding a thread. */
    public <T> CacheSteps<T> cacheSteps(String name, Class<T> type) {
        return handles.steps(name, json.constructType(type));
    }

    /** Returns the caches that the Spring Boot starter and the Quarkus extension are built on. */
    public ObjectCaches objectCaches() {
        return objectCaches;
    }

    /** Reports the use of a cache that no policy declares. For the sidecar. */
    public void reportUndeclaredCache(String name) {
        handles.policies().reports().undeclaredCache(name);
    }

    /** Returns the detector of untrusted proxies, for the sidecar and the request filters. */
    public UntrustedProxies untrustedProxies() {
        return handles.policies().reports().detectedProxies();
    }

    /** Returns what runs each tick of a framework's scheduled methods in one instance. */
    public ScheduledRuns scheduledRuns() {
        return handles.scheduledRuns();
    }

    /** Returns the detector of transactions that wait for each other's locks. */
    public Deadlocks deadlocks() {
        return handles.deadlocks();
    }

    /** Returns the timer and the threads of calls that do not block. */
    public AsyncOperations operations() {
        return handles.operations();
    }

    /** Returns the running workers and flushers, for the lifecycle of a framework. */
    public WorkerRegistry workerRegistry() {
        return handles.workers();
    }

    /** Returns what carries a caller's trace context to other threads. */
    public TracedHandles traced() {
        return traced;
    }

    /** Returns what runs the application's code on other threads. */
    public AppContext appContext() {
        return handles.app();
    }

    /** Returns the memory budget of the near caches. */
    public NearCacheBudget nearCacheBudget() {
        return handles.nearCacheBudget();
    }

    /**
     * Returns whether a token of {@code kubectl redtier gateway --verify} is valid, and uses the token up. Waits for Redis.
     * Only the rate limit service needs this method.
     */
    public boolean redeemProbeToken(String token) {
        return ProbeTokens.redeem(handles.policies(), token, Instant.now());
    }
}
