package io.redtier.sidecar.trace;

import io.redtier.runtime.Decision;
import io.redtier.sidecar.http.ResponseListener;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.httpproxy.HttpProxy;

/** Records the spans of requests. For one event loop. */
public interface RequestSpans {
    /** Records nothing. */
    RequestSpans NONE = new RequestSpans() {};

    /** Returns a handler that starts the span of each request. The listener of {@link #ending} must see the same requests. */
    default Handler<HttpServerRequest> starting(Handler<HttpServerRequest> next) {
        return next;
    }

    /** Returns a listener that also ends the span of each request. */
    default ResponseListener ending(ResponseListener other) {
        return other;
    }

    /** Records the limit decision about a request. The decision is null if no limit was checked. */
    default void decided(HttpServerRequest request, Decision decision) {}

    /** Adds the interceptor that traces the request to the app, if the request is sampled. */
    default HttpProxy tracing(HttpProxy proxy, HttpServerRequest request) {
        return proxy;
    }
}
