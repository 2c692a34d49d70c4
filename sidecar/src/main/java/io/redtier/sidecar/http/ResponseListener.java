package io.redtier.sidecar.http;

import io.vertx.core.http.HttpServerRequest;

/** Observes every response, whichever handler sends it. Called on the request's event loop. */
public interface ResponseListener {
    /** Observes nothing. */
    ResponseListener NONE = new ResponseListener() {};

    /** Called before the headers of the response are sent. */
    default void beforeHeaders(HttpServerRequest request) {}

    /** Called once, when the response has ended or the client has disconnected. Not called for WebSockets. */
    default void ended(HttpServerRequest request) {}
}
