package io.redtier.sidecar.cache;

import io.redtier.runtime.document.TagNames;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Invalidates the tags that a response of the app names. For event loops.
 *
 * @param invalidate invalidates tags in all caches of the workload
 */
record TagInvalidation(Function<Collection<String>, CompletionStage<Boolean>> invalidate) {
    private static final Logger LOG = LoggerFactory.getLogger(TagInvalidation.class);

    /** Removes the invalidation header and carries it out. Never fails, because the app has already made its change. */
    Future<Void> apply(MultiMap responseHeaders) {
        if (!responseHeaders.contains(TagHeaders.INVALIDATE)) {
            return Future.succeededFuture();
        }
        List<String> tags = new ArrayList<>();
        String problem = null;
        for (String tag : TagHeaders.takeInvalidated(responseHeaders)) {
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
                .onFailure(failure -> LOG.warn(
                        "could not invalidate tags, so outdated responses may be served: {}", failure.getMessage()))
                .<Void>mapEmpty()
                .otherwiseEmpty();
    }
}
