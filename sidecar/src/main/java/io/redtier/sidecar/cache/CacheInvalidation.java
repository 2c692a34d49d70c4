package io.redtier.sidecar.cache;

import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.http.UnreadableResponseException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyResponse;
import java.util.Set;

/**
 * Invalidates cached responses after an unsafe request that has succeeded (RFC 9111, section 4.4): those of its path, and of
 * the paths that the response names.
 *
 * @param cacheRequest null: no cache is for its path
 */
record CacheInvalidation(
        HttpServerRequest request, CacheRequest cacheRequest, CacheRules cacheRules, CacheContext cacheContext)
        implements CacheInterceptor {
    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        // A gRPC response names no other path, and its server relies on the cancellation.
        if (cacheRequest != null
                || !String.valueOf(request.getHeader("Content-Type")).startsWith("application/grpc")) {
            Unanswered.keepWrite(context);
        }
        return CacheInterceptor.super.handleProxyRequest(context);
    }

    /** An unreadable response may have named any path. Without a response, the request may still have changed its own path. */
    @Override
    public Future<ProxyResponse> onFailure(ProxyContext context, Throwable failure) {
        UnreadableResponseException unreadable = UnreadableResponseException.of(failure);
        Future<Void> invalidated = Future.succeededFuture();
        if (unreadable != null) {
            invalidated = cacheRules.untaggedResponses().run(unreadable);
        } else if (cacheRequest != null && Unanswered.of(context) != Unanswered.NOT_PROCESSED) {
            invalidated =
                    cacheContext.runBlocking(() -> cacheContext.responseStore().invalidate(cacheRequest));
        }
        return invalidated.transform(done -> Future.failedFuture(failure));
    }

    @Override
    public Future<Void> onResponse(ProxyContext context) {
        MultiMap headers = context.response().headers();
        boolean succeeded = context.response().getStatusCode() < 400;
        Set<String> otherPaths = succeeded ? otherPaths(headers) : Set.of();
        if (cacheRequest != null) {
            headers.add(CacheStatus.NAME, CacheStatus.forward("method"));
        }
        if (!succeeded || cacheRequest == null && otherPaths.isEmpty()) {
            return context.sendResponse();
        }
        // Before the client hears of it, so that it reads what it wrote.
        return cacheContext
                .runBlocking(() -> {
                    if (cacheRequest != null) {
                        cacheContext.responseStore().invalidate(cacheRequest);
                    }
                    otherPaths.forEach(path -> cacheContext.responseStore().invalidate(cacheRules.of(path), path));
                })
                .transform(done -> context.sendResponse());
    }

    /** The cached paths that the response names, besides its own. */
    private Set<String> otherPaths(MultiMap headers) {
        if (!headers.contains("Location") && !headers.contains("Content-Location")) {
            return Set.of();
        }
        try {
            Set<String> paths = ChangedPaths.of(
                    ChangedPaths.requestUri(request.headers(), String.valueOf(request.authority()), request.path()),
                    headers);
            paths.removeIf(
                    path -> cacheRules.of(path) == null || cacheRequest != null && path.equals(cacheRequest.path()));
            return paths;
        } catch (IllegalArgumentException e) {
            // The request's own target is no URI, so that nothing can be compared with it.
            return Set.of();
        }
    }
}
