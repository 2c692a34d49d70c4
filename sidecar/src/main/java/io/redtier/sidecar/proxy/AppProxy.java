package io.redtier.sidecar.proxy;

import io.redtier.httprules.request.Requests;
import io.redtier.sidecar.cors.CorsHeaders;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.ratelimit.AdmittedRequests;
import io.redtier.sidecar.trace.RequestSpans;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.httpproxy.HttpProxy;
import io.vertx.httpproxy.ProxyContext;
import io.vertx.httpproxy.ProxyInterceptor;
import io.vertx.httpproxy.ProxyOptions;
import io.vertx.httpproxy.ProxyResponse;

/** Forwards requests to the app, the last step of the chain. For one event loop. */
final class AppProxy {
    private static final ProxyOptions OPTIONS = new ProxyOptions().setSupportWebSocket(false);

    private final AppConnections connections;
    private final ResponseStreaming streaming;
    private final ForwardedHeaders forwardedHeaders = new ForwardedHeaders();
    private final CorsHeaders corsHeaders;
    private final OriginClient originClient;
    private final WebSockets webSockets;
    private final AdmittedRequests admitted;
    private final RequestSpans spans;

    AppProxy(
            Vertx vertx,
            AppConnections connections,
            CorsHeaders corsHeaders,
            AdmittedRequests admitted,
            RequestSpans spans,
            InFlightRequests inFlight,
            StalledConnections stalled) {
        this.spans = spans;
        this.admitted = admitted;
        this.connections = connections;
        this.streaming = new ResponseStreaming(vertx, admitted, stalled);
        this.corsHeaders = corsHeaders;
        this.originClient = new OriginClient(connections, streaming, inFlight, stalled);
        this.webSockets = new WebSockets(connections.forUpgrades(), streaming);
    }

    /**
     * Forwards a request.
     *
     * @param cache sees this request and its response
     */
    void forward(HttpServerRequest request, ProxyInterceptor cache) {
        Forwarding.sendContinue(request);
        // An app that echoes headers must not report a cost that the client chose.
        admitted.takeCosts(request.headers(), null);
        if (request.canUpgradeToWebSocket()) {
            webSockets.open(
                    request,
                    refusal -> proxy(request, cache).addInterceptor(refusal).handle(request));
        } else {
            proxy(request, cache)
                    .addInterceptor(originClient)
                    .origin(originClient)
                    .handle(withFraming(request));
        }
    }

    private HttpProxy proxy(HttpServerRequest request, ProxyInterceptor cache) {
        // Requests go down this list, responses up.
        HttpProxy proxy = HttpProxy.reverseProxy(OPTIONS, connections.pooled().unbound())
                .addInterceptor(streaming)
                .addInterceptor(forwardedHeaders)
                .addInterceptor(cache)
                .addInterceptor(corsHeaders);
        return spans.tracing(proxy, request);
    }

    /** The proxy sends a body in chunks only if the request says so in lower case. An HTTP/2 request never says so. */
    private static HttpServerRequest withFraming(HttpServerRequest request) {
        boolean chunked = request.version() == HttpVersion.HTTP_2
                ? RequestBody.isPossible(request) && !request.headers().contains(HttpHeaders.CONTENT_LENGTH)
                : request.headers().contains(HttpHeaders.TRANSFER_ENCODING, HttpHeaders.CHUNKED, true)
                        && request.headers()
                                        .getAll(HttpHeaders.TRANSFER_ENCODING)
                                        .size()
                                == 1;
        if (chunked) {
            request.headers().set(HttpHeaders.TRANSFER_ENCODING, HttpHeaders.CHUNKED);
        }
        return request;
    }

    private static final class ForwardedHeaders implements ProxyInterceptor {
        @Override
        public Future<ProxyResponse> handleProxyRequest(ProxyContext context) {
            HttpServerRequest request = context.request().proxiedRequest();
            // So that the app takes it for what limits and caches took it for.
            context.request().setURI(Requests.originForm(request.uri()));
            Forwarding.removeHopByHop(context.request().headers());
            Forwarding.addForwarded(context.request().headers(), request);
            return context.sendRequest();
        }
    }
}
