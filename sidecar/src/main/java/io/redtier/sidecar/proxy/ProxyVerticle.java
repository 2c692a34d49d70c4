package io.redtier.sidecar.proxy;

import io.redtier.runtime.policy.UntrustedProxies;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.cache.ResponseCache;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.sidecar.cors.CorsHeaders;
import io.redtier.sidecar.cors.CorsMemory;
import io.redtier.sidecar.delivery.DeliveryPath;
import io.redtier.sidecar.http.BatchedHandler;
import io.redtier.sidecar.http.Http2Windows;
import io.redtier.sidecar.http.Listeners;
import io.redtier.sidecar.http.ProxyWorkers;
import io.redtier.sidecar.internals.RedisSockets;
import io.redtier.sidecar.ratelimit.AdmittedRequests;
import io.redtier.sidecar.ratelimit.ClientAddress;
import io.redtier.sidecar.ratelimit.RateLimitHandler;
import io.redtier.sidecar.ratelimit.TicketRefunds;
import io.redtier.sidecar.trace.RequestSpans;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;

/** Runs the proxy on one event loop: an HTTP server, and the chain of rate limits, response cache and app behind it. */
public final class ProxyVerticle extends AbstractVerticle {
    /** Requests with more in their head are answered 431, and 414 if it is the request line. */
    static final int MAX_HEAD = 32 * 1024;

    /** For clients that send nothing more of a request. */
    private static final Duration UNFINISHED = Duration.ofMinutes(1);
    /** For connections between requests. Some load balancers keep theirs for 10 minutes, and would use one that is closed. */
    private static final Duration IDLE = Duration.ofMinutes(11);

    /** Vert.x gives all servers that listen on the same negative number one free port. With 0, each would get its own. */
    private static final int SHARED_FREE_PORT = -1;

    private final SidecarConfig config;
    private final ProxyRateLimiter limiter;
    private final ResponseCache caching;
    private final ProxyWorkers workers;
    private final InFlightRequests inFlightRequests;
    private final LoadShedding shedding;
    private final CorsMemory corsMemory;
    private final UntrustedProxies untrustedProxies;
    private final ConnectionReuse reuse;
    private final RequestSpans spans;
    private HttpServer server;
    private LoopCalls redis;

    public ProxyVerticle(
            SidecarConfig config,
            ProxyRateLimiter limiter,
            ResponseCache caching,
            ProxyWorkers workers,
            InFlightRequests inFlightRequests,
            LoadShedding shedding,
            CorsMemory corsMemory,
            UntrustedProxies untrustedProxies,
            ConnectionReuse reuse,
            RequestSpans spans) {
        this.config = config;
        this.limiter = limiter.withPermits();
        this.caching = caching;
        this.workers = workers;
        this.inFlightRequests = inFlightRequests;
        this.shedding = shedding;
        this.corsMemory = corsMemory;
        this.untrustedProxies = untrustedProxies;
        this.reuse = reuse;
        this.spans = spans;
    }

    @Override
    public void start(Promise<Void> started) {
        redis = new LoopCalls(new RedisSockets(context, workers.reads()));
        AdmittedRequests admitted = new AdmittedRequests(limiter);
        TicketRefunds refunds = new TicketRefunds(limiter);
        IdleConnections idleConnections = new IdleConnections(UNFINISHED, IDLE);
        server = vertx.createHttpServer(idleConnections
                .configure(LoadShedding.limitHttp2(new HttpServerOptions()))
                // Otherwise Vert.x queues 16 writes behind a full buffer.
                .setStrictThreadMode(true)
                .setMaxHeaderSize(MAX_HEAD)
                .setMaxInitialLineLength(MAX_HEAD)
                .setHttp2ConnectionWindowSize(Http2Windows.CONNECTION)
                // Client and app agree on that between themselves; the sidecar would look into each response for it.
                .setPerMessageWebSocketCompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                // The app's own probes end at the sidecar, and a WebSocket has no idle timeout.
                .setTcpKeepAlive(true)
                .setReuseAddress(true));
        // After the current series of reads. Unread bytes would turn the close into a reset, which can lose the
        // response.
        server.invalidRequestHandler(request ->
                vertx.runOnContext(later -> HttpServerRequest.DEFAULT_INVALID_REQUEST_HANDLER.handle(request)));
        HttpServer watched = idleConnections.watch(
                vertx,
                server,
                shedding::accept,
                shedding.admitting(
                        inFlightRequests.counting(
                                DeliveryPath.hiding(config.api(), spans.starting(chain(admitted, refunds))),
                                spans.ending(admitted)),
                        refunds::rejected));
        Listeners.listen(
                        watched, config.listenPort() == 0 ? SHARED_FREE_PORT : config.listenPort(), config.listenHost())
                .<Void>map(listening -> {
                    shedding.guard(listening);
                    return null;
                })
                .onComplete(started);
    }

    @Override
    public void stop() {
        redis.close();
    }

    /** The chain of a request: rate limits, then the response cache, then the app. The first two may answer it themselves. */
    private Handler<HttpServerRequest> chain(AdmittedRequests admitted, TicketRefunds refunds) {
        AppConnections connections =
                new AppConnections(vertx, config, reuse, shedding.largeHeads(), shedding::watchBuffer);
        CorsHeaders corsHeaders = new CorsHeaders(corsMemory, connections.unpooled());
        ClientAddress clientAddress = new ClientAddress(config.trustedProxies(), untrustedProxies);

        AppProxy app =
                new AppProxy(vertx, connections, corsHeaders, admitted, spans, inFlightRequests, shedding.stalled());
        BatchedHandler cache = caching.handler(
                vertx,
                workers,
                redis,
                // Revalidated responses are stored for all: no bytes of another one may come with them.
                connections.unpooled(),
                app::forward,
                (request, problem) -> corsHeaders.answer(request, problem, true));
        return new RateLimitHandler(
                vertx, workers, redis, limiter, admitted, refunds, clientAddress, corsHeaders, spans, cache);
    }

    /** Where clients connect. */
    public int port() {
        return server.actualPort();
    }
}
