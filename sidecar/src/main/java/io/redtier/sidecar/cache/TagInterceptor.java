package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheAction;
import io.redtier.sidecar.http.Unanswered;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyRequest;
import io.vertx.httpproxy.ProxyResponse;

/**
 * Handles the tag headers of one response. It invalidates tags before the client gets the response, so that the client reads
 * what it wrote. For one event loop.
 *
 * @param cache     sees the response with its tags
 * @param hidesTags whether the client gets the response without them
 */
record TagInterceptor(ProxyInterceptor cache, TagInvalidation invalidation, boolean hidesTags)
        implements ProxyInterceptor {
    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        if (CacheAction.isUnsafe(context.request().getMethod())) {
            Unanswered.keepWrite(context);
        }
        return cache.handleProxyRequest(context).recover(failure -> invalidation
                .afterFailure(context.request().getMethod(), failure, Unanswered.of(context))
                .transform(done -> Future.failedFuture(failure)));
    }

    @Override
    public Future<Void> handleProxyResponse(ProxyContext context) {
        return invalidation
                .apply(context.response().headers())
                .compose(done -> cache.handleProxyResponse(hidesTags ? new HidingTags(context) : context));
    }

    /** Removes the tags when the cache passes the response on. */
    private record HidingTags(ProxyContext context) implements ProxyContext {
        @Override
        public Future<Void> sendResponse() {
            TagHeaders.removeTags(context.response().headers());
            return context.sendResponse();
        }

        @Override
        public ProxyRequest request() {
            return context.request();
        }

        @Override
        public ProxyResponse response() {
            return context.response();
        }

        @Override
        public Future<ProxyResponse> sendRequest() {
            return context.sendRequest();
        }

        @Override
        public boolean isWebSocket() {
            return context.isWebSocket();
        }

        @Override
        public HttpClient client() {
            return context.client();
        }

        @Override
        public void set(String name, Object value) {
            context.set(name, value);
        }

        @Override
        public <T> T get(String name, Class<T> type) {
            return context.get(name, type);
        }
    }
}
