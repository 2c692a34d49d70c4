package io.redtier.sidecar.ratelimit;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.sidecar.http.ResponseListener;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerRequest;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The requests in flight that hold permits or whose response may report a cost. Releases the permits when a request
 * ends, and keeps cost headers from clients. For one event loop.
 */
public final class AdmittedRequests implements ResponseListener {
    private final ProxyRateLimiter limiter;
    private final IdentityHashMap<HttpServerRequest, AdmittedRequest> open = new IdentityHashMap<>();

    public AdmittedRequests(ProxyRateLimiter limiter) {
        this.limiter = limiter;
    }

    /** Follows a request if its decision requires that. Releases the permits if the client has already left. */
    void add(HttpServerRequest request, Decision decision) {
        AdmittedRequest admitted = limiter.track(decision).orElse(null);
        if (admitted == null) {
            return;
        }
        open.put(request, admitted);
        if (request.response().closed()) {
            ended(request);
        } else if (request.canUpgradeToWebSocket()) {
            followWebSocket(request);
        }
    }

    /** A WebSocket ends with its connection, or with the response that denies the upgrade. */
    private void followWebSocket(HttpServerRequest request) {
        ChannelFuture closed = Channels.of(request.connection()).closeFuture();
        ChannelFutureListener onClose = future -> ended(request);
        closed.addListener(onClose);
        request.response().endHandler(denied -> {
            closed.removeListener(onClose);
            ended(request);
        });
    }

    /** Returns the request's permits and costs, or null if it has none. */
    public AdmittedRequest of(HttpServerRequest request) {
        return open.isEmpty() ? null : open.get(request);
    }

    /**
     * Removes the cost fields from the headers or trailers of a message.
     *
     * @param admitted is charged the costs; null if they are to be ignored
     */
    public void takeCosts(MultiMap fields, AdmittedRequest admitted) {
        for (String name : limiter.costHeaders()) {
            // The trailers of a response without any are read-only.
            if (!fields.contains(name)) {
                continue;
            }
            if (admitted != null) {
                List<String> values = fields.getAll(name);
                values.forEach(value -> admitted.report(name, value));
            }
            fields.remove(name);
        }
    }

    /** A cached response can have a cost header, for example if it was stored before the limit existed. */
    @Override
    public void beforeHeaders(HttpServerRequest request) {
        takeCosts(request.response().headers(), null);
        AdmittedRequest admitted = of(request);
        // After a disconnect, the proxy writes a 502, which must not refund a request that the app has processed.
        if (admitted != null
                && !request.response().closed()
                && Channels.of(request.connection()).isActive()) {
            admitted.responded(request.response().getStatusCode());
        }
    }

    @Override
    public void ended(HttpServerRequest request) {
        AdmittedRequest admitted = open.isEmpty() ? null : open.remove(request);
        if (admitted != null) {
            admitted.finish();
        }
    }
}
