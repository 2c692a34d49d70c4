package io.redtier.sidecar.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Consumer;

/**
 * Handles requests in two steps. A request is prepared on its event loop if possible, or else in a batch on a worker thread,
 * which may wait for Redis. It is then handled on its event loop.
 */
public interface BatchedHandler {
    /**
     * Prepares a request at once, on its event loop.
     *
     * @return what {@link #handle} needs; null if that may take a call to Redis
     */
    Object prepareNow(HttpServerRequest request);

    /**
     * Prepares a request with calls to Redis that do not block its event loop. Never fails.
     *
     * @param then is called once, possibly before this method returns, with what {@link #handle} needs, or with null if
     *     {@link #prepare} has to find that out
     */
    void prepareOnLoop(HttpServerRequest request, Consumer<Object> then);

    /**
     * Prepares requests that came at the same time, on a worker thread. Never fails.
     *
     * @return for each of them what {@link #handle} needs
     */
    List<Object> prepare(List<HttpServerRequest> requests);

    /**
     * Handles the request, on its event loop.
     *
     * @param prepared what was returned for it when it was prepared; null if it was not
     */
    void handle(HttpServerRequest request, Object prepared);
}
