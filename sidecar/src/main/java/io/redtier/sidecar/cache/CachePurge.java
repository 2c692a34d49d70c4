package io.redtier.sidecar.cache;

import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges whole caches if the sidecar cannot tell which of their values a response has invalidated. For event loops.
 *
 * @param caches        names of the caches
 * @param invalidateAll purges the cache with a name
 */
record CachePurge(List<String> caches, Function<String, CompletionStage<Boolean>> invalidateAll) {
    private static final Logger LOG = LoggerFactory.getLogger(CachePurge.class);

    /** Purges the caches because the invalidations of a response cannot be read. */
    Future<Void> run(UnreadableResponseException unreadable) {
        return run(reason(unreadable.getMessage()));
    }

    /** Returns the reason for a purge after a failed request. */
    static String reason(String cause) {
        return "an invalidation may have been lost: " + cause;
    }

    /** Purges the caches. Never fails, because the app has already made its change. */
    Future<Void> run(String reason) {
        if (caches.isEmpty()) {
            return Future.succeededFuture();
        }
        LOG.warn("purging the caches {} because {}", caches, reason);
        return Future.join(caches.stream().map(this::purge).toList()).mapEmpty();
    }

    private Future<Boolean> purge(String cache) {
        return Future.fromCompletionStage(invalidateAll.apply(cache), Vertx.currentContext())
                .onFailure(failure -> LOG.warn(
                        "could not purge the cache \"{}\", so outdated values may be served; run kubectl redtier purge when Redis is available",
                        cache))
                .otherwise(false);
    }
}
