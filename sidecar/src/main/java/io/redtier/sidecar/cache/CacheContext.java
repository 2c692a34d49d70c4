package io.redtier.sidecar.cache;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.http.HttpServerRequest;
import java.time.Clock;
import java.util.concurrent.Callable;

/**
 * Shared by the cached requests of one event loop.
 *
 * @param workers threads that may wait for Redis
 * @param clock   by which ages are measured
 */
record CacheContext(
        Vertx vertx,
        WorkerExecutor workers,
        ResponseStore responseStore,
        BodyMemoryBudget bodyMemoryBudget,
        Clock clock) {
    long now() {
        return clock.millis();
    }

    /** Runs on a worker thread what may wait for Redis. */
    <T> Future<T> callBlocking(Callable<T> work) {
        return workers.executeBlocking(work, false);
    }

    Future<Void> runBlocking(Runnable work) {
        return callBlocking(() -> {
            work.run();
            return null;
        });
    }

    /** Answers with a response that is in memory already. */
    Future<Void> send(HttpServerRequest request, CacheRule cacheRule, CachedResponse response, String status) {
        bodyMemoryBudget.reserve(response.body().length);
        return CachedResponseWriter.send(request, response, cacheRule.hidesTags(), status, now(), bodyMemoryBudget);
    }
}
