package io.redtier.sidecar.cache;

import io.vertx.core.Handler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Collapses concurrent misses of an event loop into one request to the app (request collapsing): all wait for its result. */
final class CollapsedLoad {
    /**
     * How the request ended.
     *
     * @param response  what the app answered, or null
     * @param cacheable whether such a response is stored at all; if not, nobody need wait for the next one
     * @param refusal   why not, as a token for {@code Cache-Status}
     */
    record Result(CachedResponse response, boolean cacheable, String refusal) {
        /** Those who wait may try again. */
        static final Result RETRY = new Result(null, true, "");

        static Result notCacheable(String refusal) {
            return new Result(null, false, refusal);
        }
    }

    private final String pathVersion;
    private final List<Handler<Result>> waiting = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private Result result;
    private BooleanSupplier invalidated = () -> false;

    /** @param pathVersion before it began, or null */
    CollapsedLoad(String pathVersion) {
        this.pathVersion = pathVersion;
    }

    /** Whether its response is not older than this version of the path. */
    boolean isOfVersion(String current) {
        return pathVersion != null && pathVersion.equals(current);
    }

    /** Calls the handler with the result, at once if there is one. */
    void join(Handler<Result> handler) {
        if (result == null) {
            waiting.add(handler);
        } else {
            handler.handle(result);
        }
    }

    /** Whether others need not wait for it any more: an app may never end what it has begun. */
    boolean isOverdue(Duration lease) {
        return System.nanoTime() - startNanos > lease.toNanos();
    }

    /** Sets how to tell that the cache was purged, or a tag of the response invalidated, after the app had been asked. */
    void invalidatedWhen(BooleanSupplier condition) {
        invalidated = condition;
    }

    boolean isInvalidated() {
        return invalidated.getAsBoolean();
    }

    /** Only the first call counts. */
    void complete(Result how) {
        if (result == null) {
            result = how;
            waiting.forEach(handler -> handler.handle(how));
            waiting.clear();
        }
    }
}
