package io.redtier.sidecar.cache;

import io.redtier.runtime.cache.handle.StepLeases;
import io.redtier.runtime.load.Fill;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.redtier.sidecar.cache.ResponseWrites.FillLease;
import io.vertx.core.Future;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The {@link Fill} of a response. It ends its lease in a worker thread. For one event loop. */
final class ResponseFill extends Fill<CachedResponse> {
    private final CacheContext cacheContext;
    private final CacheRequest cacheRequest;
    private final CacheMatch cacheMatch;

    /** Null if the response is only passed to the requests that wait for it. */
    private final FillLease fillLease;

    /** Whether the request counts as a bypass, unless its response turns out to be cacheable. */
    private final boolean passes;

    ResponseFill(
            Load load,
            CacheContext cacheContext,
            CacheRequest cacheRequest,
            CacheMatch cacheMatch,
            FillLease fillLease,
            boolean passes) {
        super(load);
        this.cacheContext = cacheContext;
        this.cacheRequest = cacheRequest;
        this.cacheMatch = cacheMatch;
        this.fillLease = fillLease;
        this.passes = passes;
    }

    /** Performs {@link #finish} without blocking the event loop. */
    Future<Void> end(Outcome<CachedResponse> outcome) {
        if (isFinished()) {
            return Future.succeededFuture();
        }
        if (outcome instanceof Outcome.Value<CachedResponse> loaded && isShareable(loaded.value())) {
            cacheContext.responseStore().history().recordShared(cacheRequest, cacheMatch, loaded.value());
        } else if (outcome instanceof Outcome.Value || outcome instanceof Outcome.Unshared) {
            cacheContext.responseStore().history().recordUnshared(cacheRequest, cacheMatch);
        }
        if (passes && fillLease != null && !(outcome instanceof Outcome.Value)) {
            cacheRequest.cacheRule().steps().bypassed();
        }
        return Future.fromCompletionStage(finish(outcome, this::send)).mapEmpty();
    }

    private CompletionStage<Boolean> send(Outcome<CachedResponse> outcome) {
        return fillLease == null
                ? CompletableFuture.completedFuture(false)
                : cacheContext
                        .callBlocking(() -> endLease(outcome))
                        .otherwise(false)
                        .toCompletionStage();
    }

    @Override
    protected boolean endLease(Outcome<CachedResponse> outcome) {
        if (outcome instanceof Outcome.Value<CachedResponse> loaded) {
            return cacheContext.responseStore().writes().store(cacheRequest, cacheMatch, fillLease, loaded.value());
        }
        if (passes) {
            StepLeases.releaseUnused(fillLease.lease());
        } else {
            fillLease.lease().release();
        }
        return false;
    }

    @Override
    protected Turn.Shared share(String key, CachedResponse response, boolean stored) {
        return isShareable(response) ? new Turn.Shared(response, stored) : null;
    }

    /** A response that is revalidated at each use may be for its sender alone. */
    private boolean isShareable(CachedResponse response) {
        return Freshness.lifetime(response, cacheRequest.cacheRule().policy()) > 0;
    }
}
