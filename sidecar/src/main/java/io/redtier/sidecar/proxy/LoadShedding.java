package io.redtier.sidecar.proxy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.util.AttributeKey;
import io.redtier.sidecar.http.Http2Windows;
import io.redtier.sidecar.http.Problem;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.internals.QueuedMessages;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sheds the load that exceeds the {@link LoadLimits} or the CPU, so that the container keeps serving. Thread-safe. */
public final class LoadShedding {

    private static final Logger LOG = LoggerFactory.getLogger(LoadShedding.class);
    private static final AttributeKey<ConnectionMemory> MEMORY = AttributeKey.valueOf("redtier-memory");
    private static final String METRIC = "redtier.sidecar.shed";
    private static final long WARNING_INTERVAL = TimeUnit.MINUTES.toNanos(1);

    private static final int MAX_RESETS = 10_000;
    private static final int RESET_WINDOW_SECONDS = 10;

    private final LoadLimits limits;
    private final String warning;
    private final IntSupplier requests;
    private final Counter shedConnections;
    private final Counter shedRequests;
    private final StalledConnections stalled;
    private final Counter shedUploads;
    private final LargeHeadBudget largeHeads;
    private final MemoryBudget memory;
    private final Counter shedStalled;
    private final Counter shedForCpu;
    private final Map<EventLoop, Http2Pacer> pacers = new ConcurrentHashMap<>();
    private final AtomicInteger uploads = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicLong warnedAt = new AtomicLong(System.nanoTime() - WARNING_INTERVAL);

    /** @param requests returns the number of requests in flight */
    public LoadShedding(LoadLimits limits, MemoryBudget memory, IntSupplier requests, MeterRegistry meters) {
        this(
                limits,
                memory,
                requests,
                meters,
                "the sidecar sheds load because it reached its memory budget or its limit of {} {};"
                        + " raise its memory limit, or add replicas of the app");
    }

    /** @param warning the log message, with placeholders for the limit and for what it limits */
    public LoadShedding(
            LoadLimits limits, MemoryBudget memory, IntSupplier requests, MeterRegistry meters, String warning) {
        this.warning = warning;
        this.limits = limits;
        this.memory = memory;
        this.largeHeads = new LargeHeadBudget(Runtime.getRuntime().maxMemory(), memory);
        this.requests = requests;
        this.shedConnections = meters.counter(METRIC, "limit", "connections");
        this.shedRequests = meters.counter(METRIC, "limit", "requests");
        this.shedStalled = meters.counter(METRIC, "limit", "stalled");
        this.shedUploads = meters.counter(METRIC, "limit", "uploads");
        this.shedForCpu = meters.counter(METRIC, "limit", "cpu");
        this.stalled = new StalledConnections(limits.stalled(), memory, this::recordStalledClient);
    }

    /** Counts and logs a connection or response that was aborted because its peer does not read. */
    public void recordStalledClient() {
        record(shedStalled, limits.stalled(), "connections that do not read their data");
    }

    /**
     * Sets the window and the largest head of an HTTP/2 stream, and how many streams a client may reset before its connection
     * is closed. A gateway resets one for each user who leaves, and the default of 200 in 30 s would then abort the requests
     * of its other users.
     */
    public static HttpServerOptions limitHttp2(HttpServerOptions options) {
        options.getInitialSettings()
                .setInitialWindowSize(Http2Windows.STREAM)
                .setMaxHeaderListSize(Http2Heads.MAX_DECODED);
        return options.setHttp2RstFloodMaxRstFramePerWindow(MAX_RESETS)
                .setHttp2RstFloodWindowDuration(RESET_WINDOW_SECONDS);
    }

    /** Makes a listening server take new connections only as fast as it can serve them, and only while they fit. */
    public void guard(HttpServer listening) {
        new AcceptedConnections(this, memory).install(listening);
    }

    void recordLackOfCpu() {
        shedForCpu.increment();
        if (isWarningDue()) {
            LOG.warn("closing connections because requests arrive faster than this container can serve them;"
                    + " raise its CPU request and limit, or add replicas");
        }
    }

    void recordShedConnection() {
        record(shedConnections, limits.connections(), "client connections");
    }

    /**
     * Counts a new client connection until it closes; false if there is no room for it.
     *
     * @param hasMemory whether to take over the caller's reservation of {@link ConnectionMemory#BYTES}
     */
    boolean tryOpen(Channel channel, boolean hasMemory) {
        if (connections.incrementAndGet() > limits.connections()
                || !(hasMemory || memory.tryReserve(ConnectionMemory.BYTES, Priority.CONNECTION))) {
            connections.decrementAndGet();
            recordShedConnection();
            return false;
        }
        ConnectionMemory reserved = new ConnectionMemory(memory, this::recordShedConnection);
        channel.pipeline().addFirst(reserved, new UpgradeFilter());
        channel.pipeline().addFirst(new Http2Gate(this::pacerOf, memory, this::recordLackOfCpu));
        channel.attr(MEMORY).set(reserved);
        channel.closeFuture().addListener(closed -> {
            connections.decrementAndGet();
            // The buffers and the request stay in memory until the event loop runs its tasks.
            channel.eventLoop().execute(reserved::closed);
        });
        return true;
    }

    /** Counts a new client connection, and closes it if there are too many. */
    public void accept(HttpConnection connection) {
        Channel channel = Channels.of(connection);
        QueuedMessages.protect(connection);
        if (channel.pipeline().get(ConnectionMemory.class) == null && !tryOpen(channel, false)) {
            connection.close();
        } else if (UpgradeFilter.isUpgrading(channel.pipeline())) {
            // It gets no gate, because some clients that upgrade abort their open requests at a GOAWAY.
            channel.pipeline().remove(Http2Gate.class);
            channel.pipeline().get(ConnectionMemory.class).established(channel.pipeline());
            watchBuffer(connection);
        } else {
            channel.pipeline().get(ConnectionMemory.class).established(channel.pipeline());
            channel.pipeline().get(Http2Gate.class).established();
            watchBuffer(connection);
            channel.pipeline()
                    .addFirst(new UploadGate(
                            uploads,
                            limits.uploads(),
                            memory,
                            () -> record(shedUploads, limits.uploads(), "uploads that wait for the app")));
        }
    }

    /** Passes requests to {@code next}, or answers 503 if too many are in flight. */
    public Handler<HttpServerRequest> admitting(Handler<HttpServerRequest> next) {
        return admitting(next, request -> {});
    }

    /** Does the same, and tells {@code onShed} about each request that gets a 503. */
    Handler<HttpServerRequest> admitting(Handler<HttpServerRequest> next, Handler<HttpServerRequest> onShed) {
        return request -> {
            if (Http2Heads.rejectIfTooLarge(request)) {
                return;
            }
            Channel channel = Channels.of(request.connection());
            ConnectionMemory connection = channel.attr(MEMORY).get();
            boolean hasRoom = memory.free(Priority.REQUEST) > 0;
            if (connection != null) {
                connection.started(channel, hasRoom);
            }
            if (hasRoom && requests.getAsInt() < limits.requests()) {
                next.handle(request);
                return;
            }
            recordShedRequest();
            recordLoss(request);
            onShed.handle(request);
            request.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
            new Problem("overloaded", "Service Unavailable", 503, "Too many requests are in progress. Try again later.")
                    // A gateway would take the status 200 of a gRPC response for a successful check.
                    .answerAsJson(request);
        };
    }

    /** Takes a request that was rejected for lack of room as evidence of an overload. Runs on the request's event loop. */
    public void recordLoss(HttpServerRequest request) {
        Channel channel = Channels.of(request.connection());
        // Only the streams of a connection with a gate are in the total that losses are compared with.
        if (channel.pipeline().get(Http2Gate.class) != null) {
            pacerOf(channel.eventLoop()).requestLost();
        }
    }

    private Http2Pacer pacerOf(EventLoop loop) {
        return pacers.computeIfAbsent(loop, Http2Pacer::new);
    }

    StalledConnections stalled() {
        return stalled;
    }

    LargeHeadBudget largeHeads() {
        return largeHeads;
    }

    /** Counts and logs a request for which there was no memory. */
    public void recordShedRequest() {
        record(shedRequests, limits.requests(), "requests in flight");
    }

    /** Watches a connection to a client or to the app. If too many stall, the one that has stalled longest is closed. */
    void watchBuffer(HttpConnection connection) {
        Channel channel = Channels.of(connection);
        channel.closeFuture().addListener(closed -> stalled.remove(channel));
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelWritabilityChanged(ChannelHandlerContext context) {
                if (channel.isWritable()) {
                    stalled.remove(channel);
                } else {
                    stalled.add(channel);
                }
                context.fireChannelWritabilityChanged();
            }
        });
    }

    private void record(Counter counter, int limit, String what) {
        counter.increment();
        if (isWarningDue()) {
            LOG.warn(warning, limit, what);
        }
    }

    private boolean isWarningDue() {
        long last = warnedAt.get();
        long now = System.nanoTime();
        return now - last >= WARNING_INTERVAL && warnedAt.compareAndSet(last, now);
    }
}
