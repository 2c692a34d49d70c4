package io.redtier.sidecar.cache;

import io.redtier.sidecar.internals.Buffers;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Locale;

/** Sends cached responses to clients. For event loops. */
final class CachedResponseWriter {
    private static final CharSequence AGE = HttpHeaders.createOptimized("Age");
    private static final CharSequence CACHE_STATUS = HttpHeaders.createOptimized(CacheStatus.NAME);

    private CachedResponseWriter() {}

    /**
     * Answers with a stored response, or 304 if the client has it already.
     *
     * @param hidesTags        whether the tag headers are left out
     * @param status           value of {@code Cache-Status}
     * @param now              ms since 1970
     * @param bodyMemoryBudget the caller has reserved the length of the body, which is released here
     */
    static Future<Void> send(
            HttpServerRequest request,
            CachedResponse stored,
            boolean hidesTags,
            String status,
            long now,
            BodyMemoryBudget bodyMemoryBudget) {
        int length = stored.body().length;
        Future<Void> sent = write(request, stored, length, hidesTags, status, now);
        if (length >= UnreadBody.MIN_BYTES && !sent.isComplete()) {
            UnreadBody.watch(request, sent, bodyMemoryBudget);
        }
        return sent.onComplete(end -> bodyMemoryBudget.release(length));
    }

    /** Returns whether the answer to a request has the body of a stored response. */
    static boolean needsBody(HttpServerRequest request, CachedResponse stored, long now) {
        return !request.method().equals(HttpMethod.HEAD) && !isNotModified(request, stored, now);
    }

    private static boolean isNotModified(HttpServerRequest request, CachedResponse stored, long now) {
        return stored.status() == 200
                && Validators.isConditional(request.headers())
                && Validators.isKnown(request.headers(), stored.header("ETag"), stored.header("Last-Modified"), now);
    }

    /** As {@link #send}, without a reservation. The response may lack its body unless {@link #needsBody}. */
    static Future<Void> write(
            HttpServerRequest request,
            CachedResponse stored,
            int bodyLength,
            boolean hidesTags,
            String status,
            long now) {
        if (!request.isEnded()) {
            request.resume();
        }
        HttpServerResponse response = request.response();
        boolean notModified = isNotModified(request, stored, now);
        response.setStatusCode(notModified ? 304 : stored.status());
        for (int i = 0; i < stored.headers().size(); i += 2) {
            String name = stored.headers().get(i);
            if (!(notModified && isOfContent(name)) && !(hidesTags && TagHeaders.carriesTags(name))) {
                response.headers().add(name, stored.headers().get(i + 1));
            }
        }
        response.headers().set(AGE, Long.toString(Freshness.age(stored, now) / 1000));
        response.headers().add(CACHE_STATUS, status);
        if (notModified || stored.status() == 204) {
            return response.end();
        }
        return request.method().equals(HttpMethod.HEAD)
                ? response.putHeader("Content-Length", Integer.toString(bodyLength))
                        .end()
                : response.end(Buffers.wrap(stored.body()));
    }

    private static boolean isOfContent(String header) {
        String name = header.toLowerCase(Locale.ROOT);
        return name.startsWith("content-") && !name.equals("content-location");
    }
}
