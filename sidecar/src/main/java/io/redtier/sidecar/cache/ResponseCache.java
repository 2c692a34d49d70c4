package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.httprules.request.Requests;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.BatchedHandler;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.http.ProxyWorkers;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.ProxyInterceptor;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Caches responses of the app in the caches of the policy document. Event loops share it, and worker threads wait for
 * Redis. Thread-safe.
 */
public final class ResponseCache {
    private final CacheRules cacheRules;
    private final BodyMemoryBudget bodyMemoryBudget;
    private final ResponseStore responseStore;
    private final LeaseRequests leaseRequests = new LeaseRequests(System::nanoTime);

    public ResponseCache(CacheRules cacheRules, BodyMemoryBudget bodyMemoryBudget) {
        this.cacheRules = cacheRules;
        this.bodyMemoryBudget = bodyMemoryBudget;
        this.responseStore = new ResponseStore(bodyMemoryBudget);
    }

    /**
     * The handler of one event loop.
     *
     * @param workers threads that may wait for Redis
     * @param redis   calls Redis from this event loop
     * @param app     for background revalidation
     * @param forward forwards a request to the app, with an interceptor for this request alone
     * @param refuse  answers a request with a problem
     */
    public BatchedHandler handler(
            Vertx vertx,
            ProxyWorkers workers,
            LoopCalls redis,
            AppPool app,
            BiConsumer<HttpServerRequest, ProxyInterceptor> forward,
            BiConsumer<HttpServerRequest, Problem> refuse) {
        CacheContext cacheContext =
                new CacheContext(vertx, workers, leaseRequests, responseStore, bodyMemoryBudget, Clock.systemUTC());
        BiConsumer<HttpServerRequest, ProxyInterceptor> toApp =
                (request, cache) -> forward.accept(request, withTags(request, cache));
        CacheResponder cacheResponder = new CacheResponder(
                cacheContext, new BackgroundRevalidation(app, cacheContext, cacheRules), toApp, refuse);
        LoopLookups loopLookups = new LoopLookups(redis, responseStore);
        return new Lookups(
                cacheRules,
                cacheContext,
                loopLookups,
                toApp,
                new CachingHandler(cacheContext, cacheResponder, loopLookups));
    }

    private ProxyInterceptor withTags(HttpServerRequest request, ProxyInterceptor cache) {
        TagInvalidation invalidation = cacheRules.tagInvalidation();
        if (invalidation == null) {
            return cache;
        }
        TagHeaders.removeAll(request.headers());
        return new TagInterceptor(cache, invalidation, cacheRules.hidesTags(request.path()));
    }

    /**
     * Looks up what may be cached, invalidates what unsafe requests change, and forwards everything else. For one event
     * loop.
     */
    private static final class Lookups implements BatchedHandler {
        private final CacheRules cacheRules;
        private final CacheContext cacheContext;
        private final BiConsumer<HttpServerRequest, ProxyInterceptor> forward;
        private final CachingHandler cachingHandler;
        private final PathVersionRefresher refresher;
        private final LoopLookups loopLookups;

        Lookups(
                CacheRules cacheRules,
                CacheContext cacheContext,
                LoopLookups loopLookups,
                BiConsumer<HttpServerRequest, ProxyInterceptor> forward,
                CachingHandler cachingHandler) {
            this.cacheRules = cacheRules;
            this.cacheContext = cacheContext;
            this.forward = forward;
            this.cachingHandler = cachingHandler;
            this.refresher = new PathVersionRefresher(cacheContext);
            this.loopLookups = loopLookups;
        }

        /**
         * What was found out about a request.
         *
         * @param cacheRequest null: no cache is for its path
         * @param cacheMatch   null if the response was not looked up, or takes another round trip
         */
        private record Prepared(CacheRequest cacheRequest, CacheAction kind, CacheMatch cacheMatch) {}

        @Override
        public Object prepareNow(HttpServerRequest request) {
            String path = path(request);
            CacheRule cacheRule = path == null ? null : cacheRules.of(path);
            if (cacheRule != null && !cacheRule.policy().hasNearCache()) {
                return null;
            }
            Prepared prepared = prepare(request, path, cacheRule);
            if (prepared.kind != CacheAction.LOOKUP) {
                return prepared;
            }
            CacheMatch inMemory = cacheContext.responseStore().findInMemory(prepared.cacheRequest, refresher);
            return inMemory == null ? null : new Prepared(prepared.cacheRequest, prepared.kind, inMemory);
        }

        @Override
        public void prepareOnLoop(HttpServerRequest request, Consumer<Object> then) {
            Prepared prepared;
            try {
                prepared = prepare(request);
            } catch (RuntimeException e) {
                // The worker reports the failure.
                then.accept(null);
                return;
            }
            if (prepared.kind == CacheAction.LOOKUP) {
                loopLookups.find(
                        prepared.cacheRequest,
                        match -> then.accept(new Prepared(prepared.cacheRequest, prepared.kind, match)),
                        () -> then.accept(null));
            } else {
                then.accept(prepared);
            }
        }

        @Override
        public List<Object> prepare(List<HttpServerRequest> requests) {
            List<Object> all = new ArrayList<>(requests.size());
            List<CacheRequest> lookups = new ArrayList<>(requests.size());
            for (HttpServerRequest request : requests) {
                Prepared prepared = prepare(request);
                all.add(prepared);
                if (prepared.kind == CacheAction.LOOKUP) {
                    lookups.add(prepared.cacheRequest);
                }
            }
            Iterator<CacheMatch> cacheMatches =
                    cacheContext.responseStore().findAll(lookups).iterator();
            all.replaceAll(one -> ((Prepared) one).kind == CacheAction.LOOKUP
                    ? new Prepared(((Prepared) one).cacheRequest, CacheAction.LOOKUP, cacheMatches.next())
                    : one);
            return all;
        }

        private Prepared prepare(HttpServerRequest request) {
            String path = path(request);
            return prepare(request, path, path == null ? null : cacheRules.of(path));
        }

        /** Null if nothing is cached. */
        private String path(HttpServerRequest request) {
            return cacheRules.isEmpty() ? null : Requests.path(request.path());
        }

        private static Prepared prepare(HttpServerRequest request, String path, CacheRule cacheRule) {
            if (cacheRule == null) {
                // Its response may name another path, which is cached.
                boolean invalidates = path != null && CacheAction.isUnsafe(request.method());
                return new Prepared(null, invalidates ? CacheAction.INVALIDATE : CacheAction.BYPASS, null);
            }
            CacheRequest cacheRequest = CacheRequest.of(request, path, cacheRule);
            return new Prepared(cacheRequest, cacheRequest.action(request), null);
        }

        @Override
        public void handle(HttpServerRequest request, Object preparedOrNull) {
            Prepared prepared = preparedOrNull == null ? prepare(request) : (Prepared) preparedOrNull;
            CacheRequest cacheRequest = prepared.cacheRequest;
            switch (prepared.kind) {
                case BYPASS ->
                    forward.accept(
                            request,
                            cacheRequest == null
                                    ? CacheInterceptor.NONE
                                    : CacheInterceptor.bypass(CacheStatus.forward("bypass")));
                case INVALIDATE ->
                    forward.accept(request, new CacheInvalidation(request, cacheRequest, cacheRules, cacheContext));
                case LOOKUP -> cachingHandler.answer(request, cacheRequest, prepared.cacheMatch);
            }
        }
    }
}
