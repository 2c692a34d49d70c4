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
import io.vertx.httpproxy.Body;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyResponse;
import java.util.function.Consumer;

/**
 * Proxies WebSockets between clients and the app. What the app sends comes at the pace of its client; the proxy's own
 * WebSockets would keep in memory what a slow one does not read. For one event loop.
 */
final class WebSockets {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final String WEBSOCKET = "websocket";

    private final AppPool app;
    private final ResponseStreaming streaming;

    WebSockets(AppPool app, ResponseStreaming streaming) {
        this.app = app;
        this.streaming = streaming;
    }

    /** @param onRefusal gets the last interceptor of a proxy that forwards the app's refusal like any other response */
    void open(HttpServerRequest clientRequest, Consumer<ProxyInterceptor> onRefusal) {
        clientRequest.resume();
        app.request(clientRequest, null, new RequestOptions().setURI(Requests.originForm(clientRequest.uri())))
                .compose(request -> {
                    copyHeaders(request, clientRequest);
                    return request.connect();
                })
                .onSuccess(answer -> {
                    if (answer.statusCode() == SWITCHING_PROTOCOLS) {
                        switchProtocol(clientRequest, answer);
                    } else if (clientRequest.response().closed()) {
                        answer.request().reset();
                    } else {
                        onRefusal.accept(new Refusal(answer.pause()));
                    }
                })
                .onFailure(failure -> fail(clientRequest));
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
        Forwarding.keepHost(request, clientRequest);
    }

    private static void switchProtocol(HttpServerRequest clientRequest, HttpClientResponse answer) {
        if (!WEBSOCKET.equalsIgnoreCase(answer.getHeader(HttpHeaders.UPGRADE))) {
            answer.request().reset();
            fail(clientRequest);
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

    private static void fail(HttpServerRequest clientRequest) {
        if (!clientRequest.response().closed()) {
            clientRequest.response().setStatusCode(502).end();
        }
    }

    /** Supplies the paused response of an app that has not switched the protocol. */
    private final class Refusal implements ProxyInterceptor {
        private final HttpClientResponse answer;

        Refusal(HttpClientResponse answer) {
            this.answer = answer;
        }

        @Override
        public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
            HttpServerRequest clientRequest = context.request().proxiedRequest().resume();
            // A request for an upgrade never ends, so its connection serves no other.
            answer.end().onComplete(end -> answer.request().reset());
            clientRequest.response().exceptionHandler(gone -> answer.request().reset());
            streaming.answered(context, answer, false);
            String length = answer.getHeader(HttpHeaders.CONTENT_LENGTH);
            ProxyResponse response = context.request()
                    .response()
                    .setStatusCode(answer.statusCode())
                    .setStatusMessage(answer.statusMessage())
                    .setBody(Body.body(answer, length == null ? -1 : Long.parseLong(length)));
            Forwarding.removeHopByHop(response.headers().addAll(answer.headers()));
            return Future.succeededFuture(response);
        }
    }
}
