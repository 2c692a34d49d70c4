package io.redtier.sidecar.cache;

import io.redtier.runtime.load.Load;
import io.redtier.sidecar.http.Unanswered;
import io.vertx.core.Future;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.time.Duration;

/** A request to the app that counts as a load of its cache. For one event loop. */
final class GatedRequest implements ProxyInterceptor {

    private final ProxyInterceptor cache;
    private final Load load;
    private final Duration afterDisconnect;
    private boolean sent;

    /**
     * @param cache           a {@link CacheFill} ends the load itself; for any other, the load ends with the head of the response
     * @param afterDisconnect how long the request goes on after its client has left; null if it ends with the client
     */
    GatedRequest(ProxyInterceptor cache, Load load, Duration afterDisconnect) {
        this.cache = cache;
        this.load = load;
        this.afterDisconnect = afterDisconnect;
    }

    /** Returns false if the proxy has answered the request without the app. */
    boolean wasSent() {
        return sent;
    }

    @Override
    public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
        sent = true;
        if (afterDisconnect != null) {
            Unanswered.keepAfterDisconnect(context, afterDisconnect);
        }
        return cache.handleProxyRequest(context).onComplete(head -> {
            if (cache instanceof CacheFill) {
                // An app may never end the body.
                load.expireAfterLease();
            } else {
                load.abandon();
            }
        });
    }

    @Override
    public Future<Void> handleProxyResponse(ProxyContext context) {
        return cache.handleProxyResponse(context);
    }
}
