package io.redtier.sidecar.proxy;

import io.netty.channel.epoll.EpollSocketChannel;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Unanswered;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.httpproxy.ProxyContext;
import java.time.Duration;

/**
 * Opens requests on suitable connections to the app. An app may close an idle connection just when it is reused, so a request
 * that cannot be repeated gets none that was idle for long. For one event loop.
 */
final class AppRequests {
    /** Shorter than the 2 s after which gunicorn closes a connection, and the 5 s of others. */
    private static final Duration LONG_IDLE = Duration.ofSeconds(1);

    private static final int TCP_ESTABLISHED = 1;

    private final AppConnections connections;
    private final RequestOptions toTheApp = new RequestOptions();

    AppRequests(AppConnections connections) {
        this.connections = connections;
    }

    /** Fails if nobody waits for the response any more. */
    Future<Attempt> open(ProxyContext context, boolean onNewConnection) {
        AppPool pool = onNewConnection || !connections.areTrusted() ? connections.unpooled() : connections.pooled();
        return pool.request(context, toTheApp).compose(request -> {
            HttpServerRequest client = context.request().proxiedRequest();
            if (client.response().closed() || client.response().ended() || Unanswered.isAborted(context)) {
                release(request);
                return Future.failedFuture(new HttpClosedException("the client disconnected"));
            }
            AppCodec codec = AppCodec.of(request.connection());
            if (codec == null ? !isClosedByApp(request) : isUsable(request, codec, client)) {
                return Future.succeededFuture(new Attempt(request, codec));
            }
            if (codec == null) {
                // The connection leaves the pool at the next poll.
                return Vertx.currentContext().owner().timer(1).compose(later -> open(context, onNewConnection));
            }
            return AppPool.afterPendingEvents().compose(later -> {
                request.connection().close();
                return open(context, onNewConnection);
            });
        });
    }

    /** A write to such an HTTP/2 connection would fail, and lose the unread GOAWAY that says which requests to repeat. */
    private static boolean isClosedByApp(HttpClientRequest request) {
        return Channels.of(request.connection()) instanceof EpollSocketChannel socket
                && (!socket.isOpen() || socket.tcpInfo().state() != TCP_ESTABLISHED);
    }

    /** A request that cannot be repeated is worth a closer look at an HTTP/1 connection. */
    private static boolean isUsable(HttpClientRequest request, AppCodec codec, HttpServerRequest client) {
        return codec.isOpen() && (Attempt.isRepeatable(client) || (!wasIdleForLong(request) && codec.isQuiet()));
    }

    private static boolean wasIdleForLong(HttpClientRequest request) {
        long last = Channels.lastResponseMillis(request.connection());
        return last > 0 && System.currentTimeMillis() - last > LONG_IDLE.toMillis();
    }

    /** Frees the connection. The pool gets an HTTP/2 stream back when it ends, so it has to begin. */
    private static void release(HttpClientRequest request) {
        if (request.version() == HttpVersion.HTTP_2) {
            request.writeHead();
        }
        request.cancel();
    }
}
