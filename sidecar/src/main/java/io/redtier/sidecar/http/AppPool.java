package io.redtier.sidecar.http;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.httpproxy.ProxyContext;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Opens requests to the app on behalf of clients. Requests from different source addresses never share a connection. Nothing
 * has been sent when a returned future completes. For one event loop.
 */
public final class AppPool {
    private static final String SHARED = "redtier.shared";

    private final AppAddress address;
    private final Function<String, HttpClient> newClient;
    private final HttpClient unbound;
    private final Map<String, HttpClient> bySource = new HashMap<>();

    /** @param newClient creates a client that connects from the given address, or for null from any */
    public AppPool(AppAddress address, Function<String, HttpClient> newClient) {
        this.address = address;
        this.newClient = newClient;
        this.unbound = newClient.apply(null);
    }

    /** Records that other clients may get the response to this request. */
    public static void markShared(ProxyContext context) {
        context.set(SHARED, true);
    }

    /** Returns the client whose source address the operating system chooses. */
    public HttpClient unbound() {
        return unbound;
    }

    /** Opens the request that the proxy forwards. */
    public Future<HttpClientRequest> request(ProxyContext context, RequestOptions options) {
        return request(
                context.request().proxiedRequest(),
                context.get(SHARED, Boolean.class) == null
                        ? null
                        : context.request().headers(),
                options);
    }

    /**
     * Opens a request, and sets the server of {@code options}.
     *
     * @param shared the headers for the app if other clients may get the response, and otherwise null. In their
     *     {@code X-Forwarded-For}, the source address replaces a peer on localhost
     */
    public Future<HttpClientRequest> request(HttpServerRequest client, MultiMap shared, RequestOptions options) {
        AppDialer dialer = address.dialer(client.remoteAddress(), client.localAddress(), shared != null);
        return dial(dialer, shared, options)
                .recover(failure -> failure instanceof ClosedChannelException
                        ? afterPendingEvents().compose(later -> dial(dialer, shared, options))
                        : Future.failedFuture(failure));
    }

    /**
     * Completes after the current batch of events. The event loop handles them by descriptor, so a socket that
     * is opened within the batch can get the descriptor of one that was just closed, and be closed by that one's event.
     */
    public static Future<Void> afterPendingEvents() {
        Promise<Void> later = Promise.promise();
        Vertx.currentContext().runOnContext(later::succeed);
        return later.future();
    }

    private Future<HttpClientRequest> dial(AppDialer dialer, MultiMap shared, RequestOptions options) {
        return dialer.request(route -> route.source() == null
                ? unbound.request(options.setServer(route.target()))
                : bySource.computeIfAbsent(route.source(), newClient)
                        .request(options.setServer(route.target()))
                        .onSuccess(request -> {
                            if (shared != null) {
                                Forwarding.replaceLocalPeer(shared, route.source());
                            }
                        })
                        .onFailure(failure -> {
                            if (failure instanceof IOException && !AppDialer.isRefusal(failure)) {
                                address.forget(dialer);
                            }
                        }));
    }
}
