package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.runtime.contract.TagNames;
import io.redtier.runtime.redis.reconnect.WarningThrottle;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invalidates the tags that a response of the app names. For event loops.
 *
 * @param invalidate invalidates tags in all caches of the workload
 * @param purge      purges all caches with tags
 * @param throttled  does the same after failures that rarely lose an invalidation
 */
record TagInvalidation(
        Function<Collection<String>, CompletionStage<Boolean>> invalidate, CachePurge purge, ThrottledPurge throttled) {
    private static final Logger LOG = LoggerFactory.getLogger(TagInvalidation.class);
    private static final WarningThrottle WARNINGS = new WarningThrottle();

    /** The capacity of the log of invalidated tags. With more tags, all values with tags would be loaded again anyway. */
    private static final int MAX_TAGS = 50_000;

    /** Purges the caches if a failed request may have lost an invalidation. Never fails. */
    Future<Void> afterFailure(HttpMethod method, Throwable failure, Unanswered progress) {
        UnreadableResponseException unreadable = UnreadableResponseException.of(failure);
        if (!CacheAction.isUnsafe(method)) {
            return UnreadableResponseException.isTooLarge(failure)
                    ? throttled.request(CachePurge.reason(unreadable.getMessage()))
                    : Future.succeededFuture();
        }
        if (unreadable != null) {
            return purge.run(unreadable);
        }
        return progress == Unanswered.APP_FAILED
                ? throttled.request(
                        CachePurge.reason("the app did not answer a " + method + " request; check the app's log"))
                : Future.succeededFuture();
    }

    /** Removes the invalidation header and carries it out. Never fails, because the app has already made its change. */
    Future<Void> apply(MultiMap responseHeaders) {
        if (!responseHeaders.contains(TagHeaders.INVALIDATE)) {
            return Future.succeededFuture();
        }
        Set<String> named = TagHeaders.takeInvalidated(responseHeaders, MAX_TAGS + 1);
        if (named.size() > MAX_TAGS) {
            return purge.run("the app's " + TagHeaders.INVALIDATE + " header has more than " + MAX_TAGS
                    + " tags; use one tag for a group of items");
        }
        List<String> tags = new ArrayList<>();
        String problem = null;
        for (String tag : named) {
            String found = TagNames.problem(tag).orElse(null);
            if (found == null) {
                tags.add(tag);
            } else {
                problem = found;
            }
        }
        if (problem != null) {
            LOG.warn("ignoring invalid tags in the app's {} header: {}", TagHeaders.INVALIDATE, problem);
        }
        return Future.fromCompletionStage(invalidate.apply(tags), Vertx.currentContext())
                .onFailure(failure -> {
                    if (WARNINGS.isDue()) {
                        LOG.warn(
                                "could not invalidate tags, so outdated responses may be served (logged once a minute): {}",
                                failure.getMessage());
                    }
                })
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
