package io.redtier.sidecar.cache;

import io.redtier.runtime.load.Turn;
import io.redtier.sidecar.http.ProxyWorkers;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.Clock;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Shared by the cached requests of one event loop.
 *
 * @param workers threads that may wait for Redis
 * @param clock   by which ages are measured
 */
record CacheContext(
        Vertx vertx,
        ProxyWorkers workers,
        LeaseRequests leaseRequests,
        ResponseStore responseStore,
        BodyMemoryBudget bodyMemoryBudget,
        Clock clock) {
    private static final long DISCONNECT_CHECK_MILLIS = 500;

    long now() {
        return clock.millis();
    }

    /** Reads from Redis on a worker thread, without waiting for writes. The work must not write. */
    <T> Future<T> read(Callable<T> work) {
        return workers.reads().executeBlocking(work, false);
    }

    /** Asks for a lease on a worker thread. A cache that fails without Redis always makes its own attempt. */
    <T> Future<T> askForLease(CacheRule cacheRule, Callable<T> request) {
        return callBlocking(
                cacheRule.failsWithoutRedis()
                        ? request
                        : leaseRequests.queued(cacheRule.policy().cluster(), request));
    }

    /** Writes to Redis on a worker thread. */
    <T> Future<T> callBlocking(Callable<T> work) {
        return workers.writes().executeBlocking(work, false);
    }

    Future<Void> runBlocking(Runnable work) {
        return callBlocking(() -> {
            work.run();
            return null;
        });
    }

    /** Goes on with the turn of a request on this event loop, or with null if its client has left. */
    void await(HttpServerRequest request, CompletableFuture<Turn> turn, Consumer<Turn> next) {
        if (turn.isDone()) {
            next.accept(turn.join());
            return;
        }
        // A response has only one handler for its end, which is taken.
        long timer = vertx.setPeriodic(DISCONNECT_CHECK_MILLIS, tick -> {
            if (request.response().closed()) {
                turn.cancel(false);
            }
        });
        Future.fromCompletionStage(turn, vertx.getOrCreateContext()).onComplete(done -> {
            vertx.cancelTimer(timer);
            next.accept(done.result());
        });
    }

    /** Answers with a response that is in memory already. */
    Future<Void> send(HttpServerRequest request, CacheRule cacheRule, CachedResponse response, String status) {
        bodyMemoryBudget.reserve(response.body().length);
        return CachedResponseWriter.send(request, response, cacheRule.hidesTags(), status, now(), bodyMemoryBudget);
    }
}
