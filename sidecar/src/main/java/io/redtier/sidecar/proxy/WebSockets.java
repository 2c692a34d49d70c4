package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.redtier.httprules.request.Requests;
import io.redtier.sidecar.http.AppPool;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.NetSocket;

/**
 * Proxies WebSockets between clients and the app. What the app sends comes at the pace of its client; the proxy's own
 * WebSockets would keep in memory what a slow one does not read. For one event loop.
 */
final class WebSockets {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String WEBSOCKET = "websocket";

    private final AppPool app;

    WebSockets(AppPool app) {
        this.app = app;
    }

    /** @param clientRequest the request that opens it */
    void open(HttpServerRequest clientRequest) {
        clientRequest.resume();
        app.request(clientRequest, null, new RequestOptions().setURI(Requests.originForm(clientRequest.uri())))
                .compose(request -> {
                    copyHeaders(request, clientRequest);
                    return request.connect();
                })
                .onSuccess(answer -> answered(clientRequest, answer))
                .onFailure(failure -> refuse(clientRequest, 502));
    }

    private static void copyHeaders(HttpClientRequest request, HttpServerRequest clientRequest) {
        request.headers().addAll(clientRequest.headers()).remove(HttpHeaders.HOST);
        Forwarding.removeHopByHop(request.headers());
        // Another protocol would get past all limits.
        request.headers()
                .set(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE)
                .set(HttpHeaders.UPGRADE, WEBSOCKET)
                .remove("HTTP2-Settings");
        Forwarding.addForwarded(request.headers(), clientRequest);
        if (clientRequest.authority() != null) {
            request.authority(clientRequest.authority());
        }
    }

    private static void answered(HttpServerRequest clientRequest, HttpClientResponse answer) {
        boolean switches = answer.statusCode() == SWITCHING_PROTOCOLS;
        if (!switches || !WEBSOCKET.equalsIgnoreCase(answer.getHeader(HttpHeaders.UPGRADE))) {
            answer.request().reset();
            refuse(clientRequest, switches ? 502 : answer.statusCode());
            return;
        }
        if (clientRequest.response().closed()) {
            answer.netSocket().close();
            return;
        }
        // The app may speak first.
        NetSocket there = answer.netSocket().pause();
        clientRequest.response().setStatusCode(SWITCHING_PROTOCOLS).headers().addAll(answer.headers());
        clientRequest
                .toNetSocket()
                .onSuccess(here -> {
                    Channel client = Channels.of(clientRequest.connection());
                    Channel app = Channels.of(answer.request().connection());
                    relay(here, client, there, app);
                    relay(there, app, here, client);
                    forgetHandshake(clientRequest, answer);
                })
                .onFailure(gone -> there.close());
    }

    /** Stops reading as soon as the receiver is slow. A pipe would first queue up to 1 MiB. */
    private static void relay(NetSocket from, Channel source, NetSocket to, Channel sink) {
        from.handler(bytes -> {
            // A receiver that has closed never drains.
            Future<Void> written = to.write(bytes).onFailure(closed -> from.close());
            if (!written.isComplete() && !sink.isWritable()) {
                source.config().setAutoRead(false);
                written.onSuccess(sent -> source.config().setAutoRead(true));
            }
        });
        from.endHandler(end -> to.end()).exceptionHandler(failure -> to.end()).resume();
    }

    /** Vert.x keeps the objects of the handshake for as long as the WebSocket is open. */
    private static void forgetHandshake(HttpServerRequest clientRequest, HttpClientResponse answer) {
        clientRequest.headers().clear();
        // Vert.x still needs this header to switch the protocol.
        answer.request().headers().clear().set(HttpHeaders.CONNECTION, HttpHeaders.UPGRADE);
        answer.headers().clear();
        ConnectionMemory memory =
                Channels.of(clientRequest.connection()).pipeline().get(ConnectionMemory.class);
        if (memory != null) {
            memory.upgraded();
        }
    }

    private static void refuse(HttpServerRequest clientRequest, int status) {
        if (!clientRequest.response().closed()) {
            clientRequest.response().setStatusCode(status).end();
        }
    }
}
