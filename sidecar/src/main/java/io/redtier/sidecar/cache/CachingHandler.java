package io.redtier.sidecar.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.document.CacheEntry.StampedeProtection;
import io.redtier.sidecar.cache.MissedRequest.Attempt;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Answers requests from the cache. After a miss one request asks the app, and concurrent ones wait for its response: see
 * {@link CollapsedLoad}. For one event loop.
 */
final class CachingHandler {
    private static final long MIN_POLL_MILLIS = 50;
    private static final long MAX_POLL_MILLIS = 100;
    private static final int MAX_TRIES = 3;
    private static final int MAX_MEMORY_PAUSES = 100;
    private static final int MAX_REMEMBERED = 10_000;
    /** So long nobody waits for a response that was not cacheable the last time. */
    private static final Duration REMEMBERED = Duration.ofSeconds(30);

    private final CacheContext cacheContext;
    private final CacheResponder cacheResponder;
    private final Map<String, CollapsedLoad> collapsedLoads = new HashMap<>();
    /** Why the last response was not cacheable, by its key. */
    private final Cache<String, String> uncacheable = Caffeine.newBuilder()
            .maximumSize(MAX_REMEMBERED)
            .expireAfterWrite(REMEMBERED)
            .build();

    CachingHandler(CacheContext cacheContext, CacheResponder cacheResponder) {
        this.cacheContext = cacheContext;
        this.cacheResponder = cacheResponder;
    }

    /**
     * Answers a request.
     *
     * @param cacheMatch null if the response is still to be looked up
     */
    void answer(HttpServerRequest request, CacheRequest cacheRequest, CacheMatch cacheMatch) {
        request.pause();
        cacheRequest.cacheRule().steps().requested(cacheRequest.baseKey());
        CacheLookup lookup = new CacheLookup(request, cacheRequest);
        if (cacheMatch == null) {
            lookup.find();
        } else {
            lookup.found(cacheMatch);
        }
    }

    /** The lookup of one request. */
    private final class CacheLookup {
        private final HttpServerRequest request;
        private final CacheRequest cacheRequest;
        private final CacheRule cacheRule;
        private final long deadline;
        private int tries;
        private int memoryPauses;
        private MissedRequest missed;

        /** The key of the response that was looked up first; null before that. */
        private String firstKey;

        CacheLookup(HttpServerRequest request, CacheRequest cacheRequest) {
            this.request = request;
            this.cacheRequest = cacheRequest;
            this.cacheRule = cacheRequest.cacheRule();
            this.deadline = System.nanoTime()
                    + cacheRule.policy().stampedeProtection().maxWait().toNanos();
        }

        private void find() {
            cacheContext
                    .callBlocking(() -> cacheContext.responseStore().find(cacheRequest))
                    .onSuccess(this::found)
                    .onFailure(this::unavailable);
        }

        private void found(CacheMatch cacheMatch) {
            if (firstKey == null) {
                firstKey = cacheMatch.key();
                cacheRule.origin().tap().read(firstKey);
            }
            cacheContext.bodyMemoryBudget().release(cacheMatch.reservedBytes());
            if (isGone() || cacheResponder.serve(request, cacheRequest, cacheMatch, this::noMemory)) {
                return;
            }
            if (cacheRequest.requestCacheControl().onlyIfCached()) {
                cacheResponder.notCached(request);
            } else if (cacheMatch.isForOthers(cacheRequest)) {
                String refusal = cacheRequest.refusal(cacheMatch.response());
                bypassUncacheable(cacheRequest.isWithheld(refusal) ? refusal : "");
            } else if (request.method().equals(HttpMethod.HEAD)) {
                cacheResponder.bypass(
                        request,
                        cacheRule,
                        "miss",
                        rejection -> cacheResponder.notLoaded(request, cacheRequest, cacheMatch, rejection));
            } else if (cacheRequest.requestCacheControl().reload()) {
                claim(cacheMatch, new CollapsedLoad(cacheMatch.pathVersion()), () -> {});
            } else {
                loadOrJoin(cacheMatch);
            }
        }

        /** Asks the app, or waits for the request of this event loop that does. */
        private void loadOrJoin(CacheMatch cacheMatch) {
            // The time of this miss decides which loads the request may share.
            missed();
            String key = key(cacheMatch);
            String refusal = uncacheable.getIfPresent(key);
            if (refusal != null) {
                bypassUncacheable(refusal);
                return;
            }
            CollapsedLoad collapsedLoad = collapsedLoads.get(key);
            if (collapsedLoad != null
                    && collapsedLoad.isOfVersion(cacheMatch.pathVersion())
                    && !collapsedLoad.isOverdue(
                            cacheRule.policy().stampedeProtection().lease())) {
                join(collapsedLoad, cacheMatch);
                return;
            }
            CollapsedLoad mine = newLoad(cacheMatch);
            collapsedLoads.put(key, mine);
            claim(cacheMatch, mine, () -> collapsedLoads.remove(key, mine));
        }

        private String key(CacheMatch cacheMatch) {
            return cacheRule.name() + ' ' + cacheRequest.loadKey(cacheMatch);
        }

        private CollapsedLoad newLoad(CacheMatch cacheMatch) {
            String key = key(cacheMatch);
            CollapsedLoad load = new CollapsedLoad(cacheMatch.pathVersion());
            load.join(result -> {
                if (!result.cacheable()) {
                    uncacheable.put(key, result.refusal());
                }
            });
            return load;
        }

        private MissedRequest missed() {
            if (missed == null) {
                missed = new MissedRequest(cacheResponder, request, cacheRequest, this::find);
            }
            return missed;
        }

        /** Gets a response that is not stored, together with the other requests of this sidecar if the policy says so. */
        private void loadWithoutLease(CacheMatch cacheMatch, String why) {
            if (isGone()
                    || cacheRule.policy().stampedeProtection().mode() != StampedeProtection.Mode.Lock
                    || uncacheable.getIfPresent(key(cacheMatch)) != null) {
                bypass(why);
            } else {
                missed().load(new Attempt(cacheMatch, null, why, newLoad(cacheMatch), () -> {}));
            }
        }

        private void claim(CacheMatch cacheMatch, CollapsedLoad collapsedLoad, Runnable onEnd) {
            cacheContext
                    .callBlocking(() -> cacheContext.responseStore().claim(cacheRequest, cacheMatch, false))
                    .onSuccess(fillLease -> {
                        if (fillLease == null) {
                            awaitOtherInstance(cacheMatch, collapsedLoad, onEnd);
                        } else {
                            missed().load(new Attempt(cacheMatch, fillLease, "miss", collapsedLoad, onEnd));
                        }
                    })
                    .onFailure(failure -> {
                        onEnd.run();
                        collapsedLoad.complete(CollapsedLoad.Result.RETRY);
                        unavailable(failure);
                    });
        }

        /** Polls the cache while another instance holds the lease. */
        private void awaitOtherInstance(CacheMatch cacheMatch, CollapsedLoad collapsedLoad, Runnable onEnd) {
            if (isGone() || cacheRequest.requestCacheControl().reload() || System.nanoTime() >= deadline) {
                onEnd.run();
                collapsedLoad.complete(CollapsedLoad.Result.RETRY);
                if (cacheRequest.requestCacheControl().reload()) {
                    bypass("request");
                } else {
                    loadWithoutLease(cacheMatch, "miss");
                }
                return;
            }
            long poll = ThreadLocalRandom.current().nextLong(MIN_POLL_MILLIS, MAX_POLL_MILLIS + 1);
            cacheContext.vertx().setTimer(poll, timer -> cacheContext
                    .callBlocking(() -> cacheContext.responseStore().find(cacheRequest))
                    .onSuccess(again -> {
                        cacheContext.bodyMemoryBudget().release(again.reservedBytes());
                        if (!isGone() && cacheResponder.serve(request, cacheRequest, again, this::noMemory)) {
                            onEnd.run();
                            collapsedLoad.complete(CollapsedLoad.Result.RETRY);
                        } else {
                            claim(again.key().equals(cacheMatch.key()) ? again : cacheMatch, collapsedLoad, onEnd);
                        }
                    })
                    .onFailure(failure -> {
                        onEnd.run();
                        collapsedLoad.complete(CollapsedLoad.Result.RETRY);
                        unavailable(failure);
                    }));
        }

        private void join(CollapsedLoad collapsedLoad, CacheMatch cacheMatch) {
            long maxWait = Math.max(1, (deadline - System.nanoTime()) / 1_000_000);
            boolean[] done = {false};
            long timer = cacheContext.vertx().setTimer(maxWait, late -> {
                if (!done[0]) {
                    done[0] = true;
                    loadWithoutLease(cacheMatch, "miss");
                }
            });
            collapsedLoad.join(result -> {
                if (done[0]) {
                    return;
                }
                done[0] = true;
                cacheContext.vertx().cancelTimer(timer);
                if (isGone()) {
                    return;
                }
                CachedResponse response = result.response();
                // One that is to be revalidated at each use may be for its sender alone.
                boolean reusable = response != null && Freshness.lifetime(response, cacheRule.policy()) > 0;
                boolean mine = reusable
                        && !collapsedLoad.isInvalidated()
                        && cacheMatch.vary().containsAll(response.vary())
                        && cacheRequest.refusal(response).isEmpty();
                if (mine && cacheResponder.tryCollapsed(request, cacheRule, response, "miss")) {
                    cacheRule.steps().averted();
                } else if (!result.cacheable()) {
                    bypassUncacheable(result.refusal());
                } else if (response != null && !reusable) {
                    bypass("miss");
                } else if (++tries >= MAX_TRIES) {
                    loadWithoutLease(cacheMatch, "miss");
                } else {
                    find();
                }
            });
        }

        /** A cache with a load limit waits for memory, because a hit must not take the slot of a load. */
        private void noMemory() {
            if (cacheRule.policy().loadLimit() == null || isGone() || ++memoryPauses > MAX_MEMORY_PAUSES) {
                bypass("bypass; detail=memory");
            } else {
                cacheContext.vertx().setTimer(MIN_POLL_MILLIS, timer -> find());
            }
        }

        private void bypass(String why) {
            cacheResponder.bypass(request, cacheRule, why);
        }

        private void bypassUncacheable(String refusal) {
            cacheRule.origin().tap().uncached(firstKey);
            cacheResponder.bypassUncacheable(request, cacheRequest, refusal);
        }

        private void unavailable(Throwable failure) {
            if (failure instanceof BodyMemoryBudget.FullException) {
                noMemory();
            } else if (failure instanceof RedisUnavailableException
                    && !cacheRule.failsWithoutRedis()
                    && request.method().equals(HttpMethod.GET)
                    && !cacheRequest.requestCacheControl().reload()) {
                loadWithoutLease(cacheContext.responseStore().expected(cacheRequest), MissedRequest.REDIS_UNAVAILABLE);
            } else {
                cacheResponder.unavailable(request, cacheRule, failure);
            }
        }

        private boolean isGone() {
            return CacheResponder.isGone(request);
        }
    }
}
