package io.redtier.sidecar.api;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.AttributeKey;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.config.ApiConfig;
import io.redtier.sidecar.delivery.Deliveries;
import io.redtier.sidecar.http.Listeners;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.internals.QueuedMessages;
import io.redtier.sidecar.internals.RedisSockets;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Serves the local API. One event loop serves all calls, so that the release of a lock comes before the caller's
 * next attempt to acquire it.
 */
public final class ApiVerticle extends AbstractVerticle {
    private static final int READ_WORKERS = 8;
    private static final int WRITE_WORKERS = 16;
    /** Fits a key of 1024 characters in percent-encoded UTF-8, and tags. */
    private static final int MAX_LINE = 16 << 10;
    /** Connections above the limit that stay open long enough to get a problem document. */
    private static final int SURPLUS_CONNECTIONS = 100;
    /** Bounds what is read from a connection whose body has to wait. */
    private static final int RECEIVE_BUFFER = 64 << 10;
    /** A connection with a call in progress. */
    private static final int CONNECTION_BYTES = 8 << 10;

    private static final AttributeKey<Boolean> SURPLUS = AttributeKey.valueOf("redtier-api-surplus");

    private final ApiConfig config;
    private final Redtier redtier;
    private final Deliveries deliveries;
    private final ApiLimits limits;
    private final MemoryBudget memory;
    private final Counter shed;
    private final Capacity calls;
    private final Capacity streams;
    private final List<Route> routes = new ArrayList<>();
    private Call.Workers workers;
    private LoopCalls redis;
    private HttpServer server;
    private volatile LockLeases lockLeases;
    private int connections;
    private int surplus;

    public ApiVerticle(
            ApiConfig config,
            Redtier redtier,
            Deliveries deliveries,
            ApiLimits limits,
            MemoryBudget memory,
            MeterRegistry meters) {
        this.config = config;
        this.redtier = redtier;
        this.deliveries = deliveries;
        this.limits = limits;
        this.memory = memory;
        this.shed = meters.counter("redtier.sidecar.shed", "limit", "api");
        this.calls = new Capacity(limits.connections(), "connections", shed);
        this.streams = new Capacity(limits.streams(), "event streams", shed);
    }

    @Override
    public void start(Promise<Void> started) {
        workers = new Call.Workers(
                vertx.createSharedWorkerExecutor("redtier-api-reads", READ_WORKERS),
                vertx.createSharedWorkerExecutor("redtier-api", WRITE_WORKERS));
        redis = new LoopCalls(new RedisSockets(context, workers.reads()));
        addRoutes();
        server = vertx.createHttpServer(new HttpServerOptions()
                        .setHttp2ClearTextEnabled(false)
                        // Saves the queue for writes from other threads, which is a quarter of an idle connection.
                        .setStrictThreadMode(true)
                        .setHandle100ContinueAutomatically(true)
                        .setMaxInitialLineLength(MAX_LINE)
                        .setReceiveBufferSize(RECEIVE_BUFFER)
                        .setReuseAddress(true))
                .connectionHandler(this::accept)
                .invalidRequestHandler(this::rejectMalformed)
                .requestHandler(this::handle);
        Listeners.listen(server, config.port(), config.host()).<Void>mapEmpty().onComplete(started);
    }

    @Override
    public void stop() {
        redis.close();
    }

    private void addRoutes() {
        Handles handles = new Handles(redtier);
        Leases leases = new Leases(vertx, limits.leases(), memory);
        RequestBodies bodies = new RequestBodies(limits, memory, shed);
        ByteBudget responses = new ByteBudget(limits.bodyBytes(), memory);
        CacheReads reads = new CacheReads(vertx, workers.reads(), redis, handles, leases, limits, responses, shed);
        routes.addAll(reads.routes());
        CacheWrites writes = new CacheWrites(handles, leases, bodies, reads);
        routes.addAll(writes.routes());
        routes.addAll(new BulkReads(handles, bodies, limits, responses).routes());
        routes.addAll(new BulkWrites(handles, bodies, new ByteBudget(limits.bodyBytes(), memory), writes).routes());
        Capacity locks = new Capacity(limits.locks(), "locks that are held or awaited", shed);
        lockLeases = new LockLeases(vertx, handles, locks);
        routes.addAll(new Locks(handles, locks).routes());
        routes.addAll(lockLeases.routes());
        routes.addAll(new Limits(handles, bodies).routes());
        routes.addAll(new Jobs(handles, bodies, responses, limits.transfer(), deliveries).routes());
        routes.addAll(new JobEventStreams(handles, streams, limits.transfer(), memory).routes());
    }

    private void accept(HttpConnection connection) {
        QueuedMessages.protect(connection);
        Channel channel = Channels.of(connection);
        // Callers reset connections to release locks.
        connection.exceptionHandler(reset -> {});
        if (connections < limits.connections() && memory.tryReserve(CONNECTION_BYTES, Priority.ACCEPTED)) {
            connections++;
            channel.closeFuture().addListener(closed -> {
                connections--;
                memory.release(CONNECTION_BYTES);
            });
        } else if (surplus < SURPLUS_CONNECTIONS) {
            surplus++;
            channel.closeFuture().addListener(closed -> surplus--);
            channel.attr(SURPLUS).set(true);
        } else {
            shed.increment();
            connection.close();
        }
    }

    private void handle(HttpServerRequest request) {
        Call call =
                new Call(request, context, workers, redtier.internals().traced().tracing());
        if (call.hasHungUp() || !call.channel().isWritable()) {
            // Responses to pipelined requests would pile up.
            call.abort();
            return;
        }
        call.guarded(() -> {
            if (call.channel().hasAttr(SURPLUS)) {
                closeAfter(call);
                throw connections < limits.connections() ? noMemory() : calls.exceeded();
            }
            CallerCheck.check(request.uri(), request.headers(), port(), config.token());
            calls.takeFor(call);
            Route route = route(call);
            route.checkParameters(call.target());
            route.handler().accept(call);
        });
    }

    private ApiException noMemory() {
        shed.increment();
        return ApiException.overloaded(
                "the local API had no room for this connection; try again, or raise the sidecar's memory limit");
    }

    private Route route(Call call) {
        List<String> allowed = new ArrayList<>(0);
        for (Route route : routes) {
            if (route.matches(call.target().segments())) {
                if (route.method().equals(call.request().method())) {
                    return route;
                }
                allowed.add(route.method().name());
            }
        }
        if (allowed.isEmpty()) {
            throw new ApiException(
                    "not-found",
                    "Not found",
                    404,
                    "the API has no such path; check it, and encode a / in a key as %2F");
        }
        String methods = String.join(", ", allowed);
        call.request().response().putHeader(HttpHeaders.ALLOW, methods);
        throw new ApiException("method-not-allowed", "Method not allowed", 405, "this path accepts " + methods);
    }

    private void rejectMalformed(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        Call call =
                new Call(request, context, workers, redtier.internals().traced().tracing());
        closeAfter(call);
        call.fail(ApiException.badRequest(
                cause instanceof TooLongHttpLineException || cause instanceof TooLongHttpHeaderException
                        ? "the URL exceeds " + MAX_LINE + " bytes, or the headers exceed "
                                + HttpServerOptions.DEFAULT_MAX_HEADER_SIZE + " bytes; shorten them"
                        : "the request is not valid HTTP/1.1"));
    }

    private static void closeAfter(Call call) {
        call.request().response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        call.onFinish(() -> call.request().connection().close());
    }

    public int port() {
        return server.actualPort();
    }

    /** Returns whether no call is in progress and no lock is held. Event streams do not count. */
    public boolean isIdle() {
        return calls.used() <= streams.used() && lockLeases.isEmpty();
    }

    /** Returns each operation with its query parameters, for the comparison with the OpenAPI file. */
    public Map<String, Set<String>> operations() {
        return routes.stream().collect(Collectors.toMap(Route::operation, Route::parameters));
    }
}
