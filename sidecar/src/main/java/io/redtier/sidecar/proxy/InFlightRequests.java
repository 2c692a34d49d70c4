package io.redtier.sidecar.proxy;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.redtier.sidecar.http.Forwarding;
import io.redtier.sidecar.http.ResponseListener;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.internals.NettyHeaders;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Counts in-flight requests, WebSockets apart, so that shutdown can wait for them. Thread-safe. */
public final class InFlightRequests {
    /** How long nothing must have come: others learn only now that this pod is to end. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    private static final Duration STEP = Duration.ofMillis(50);

    /** A forwarded request and its connection to the app, without its headers. */
    private static final int REQUEST_BYTES = 9 << 10;
    /** The objects that hold a header and its copies. */
    private static final int HEADER_BYTES = 160;

    private final MemoryBudget memory;
    private final AbandonedRequests abandoned;
    private final KeptBodies keptBodies;
    /** The connections whose responses may have ended while their last bytes still wait for a slow client. */
    private final ChannelGroup clients = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    private final ConnectionDraining connectionDraining = new ConnectionDraining();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger withoutClient = new AtomicInteger();
    private volatile long lastNanos = System.nanoTime();

    public InFlightRequests(MeterRegistry meters, MemoryBudget memory) {
        this.memory = memory;
        this.abandoned = new AbandonedRequests(memory.shareOfAbandonedRequests());
        this.keptBodies = new KeptBodies(memory);
        meters.gauge("redtier.sidecar.open.requests", inFlight);
    }

    /** Returns the memory that a request in flight needs. */
    static long bytesOf(String uri, Iterable<Map.Entry<String, String>> headers) {
        return REQUEST_BYTES + bytesOfHead(uri, headers);
    }

    /** Returns the memory that the head of a request needs. */
    static long bytesOfHead(String uri, Iterable<Map.Entry<String, String>> headers) {
        long bytes = 3L * uri.length();
        var entries = NettyHeaders.entries(headers);
        while (entries.hasNext()) {
            var header = entries.next();
            bytes += HEADER_BYTES + header.getKey().length() + header.getValue().length();
        }
        return bytes;
    }

    /** Returns the number of requests in flight. */
    public int count() {
        return inFlight.get();
    }

    /** Counts what {@code next} serves, and tells the listener. A response has only one handler for each event. */
    public Handler<HttpServerRequest> counting(Handler<HttpServerRequest> next, ResponseListener listener) {
        return request -> {
            Channel channel = Channels.of(request.connection());
            if (!channel.isActive()) {
                // Vert.x starts a pipelined request even on a closed connection, and would never report its end.
                return;
            }
            lastNanos = System.nanoTime();
            connectionDraining.watch(request, listener);
            if (request.canUpgradeToWebSocket()) {
                // Only its peers can end it, so nobody waits for that.
                clients.remove(channel);
                next.handle(request);
                return;
            }
            clients.add(channel);
            inFlight.incrementAndGet();
            long bytes = bytesOf(Objects.requireNonNullElse(request.uri(), ""), request.headers());
            memory.reserve(bytes);
            // The connection keeps this handler, which must not keep the finished request.
            AtomicReference<HttpServerRequest> open = new AtomicReference<>(request);
            Handler<Void> done = nothing -> {
                HttpServerRequest finished = open.getAndSet(null);
                if (finished != null) {
                    memory.release(bytes);
                    lastNanos = System.nanoTime();
                    inFlight.decrementAndGet();
                    listener.ended(finished);
                }
            };
            request.response().endHandler(done);
            request.response().closeHandler(done);
            if (request.version() != HttpVersion.HTTP_2) {
                // An answer that breaks off tells neither of them.
                request.connection().closeHandler(done);
            }
            next.handle(request);
        };
    }

    /** Delays the shutdown until the app has answered a request whose client has left. Its invalidations run in the quiet period. */
    void awaitWithoutClient(HttpServerRequest request, long bodyBytes, Future<?> answer, Runnable cancel) {
        // The request also keeps its closed connection.
        long bytes = ConnectionMemory.BYTES + bytesOf(request.uri(), request.headers());
        memory.reserve(bytes);
        withoutClient.incrementAndGet();
        // StalledConnections reserves the memory of a queued body.
        abandoned.add(cancel, bytes + bodyBytes);
        answer.onComplete(done -> {
            abandoned.remove(cancel);
            lastNanos = System.nanoTime();
            memory.release(bytes);
            withoutClient.decrementAndGet();
        });
    }

    KeptBodies keptBodies() {
        return keptBodies;
    }

    private boolean isIdle() {
        if (inFlight.get() > 0 || withoutClient.get() > 0) {
            return false;
        }
        if (clients.stream().anyMatch(Channels::isSending)) {
            // The quiet period lets the operating system send what it has taken.
            lastNanos = System.nanoTime();
            return false;
        }
        return true;
    }

    /** Sends clients to other pods, with the next response that they get. */
    public void drainConnections() {
        connectionDraining.start();
    }

    /** The same for a while: the caller may be restarted in the same pod. */
    public void drainConnections(Duration howLong) {
        connectionDraining.start(howLong);
    }

    /** Whether nothing is served and nothing has come for a moment, nor since {@code nanos} of the system's clock. */
    public boolean isQuietSince(long nanos) {
        long now = System.nanoTime();
        return isIdle() && now - lastNanos >= QUIET.toNanos() && now - nanos >= QUIET.toNanos();
    }

    /** Waits until nothing is served and nothing has come for a moment, at most {@code longest}. */
    public void awaitNone(Duration longest) {
        long deadline = System.nanoTime() + longest.toNanos();
        try {
            while (System.nanoTime() < deadline && (!isIdle() || System.nanoTime() - lastNanos < QUIET.toNanos())) {
                Thread.sleep(STEP.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Drains connections while the pod ends: each is closed after its next response, since a client that keeps one would
     * never find out that other pods serve now. Also closes those of HTTP/1.0 whose response has no length. Thread-safe.
     */
    private static final class ConnectionDraining {
        private static final int SWITCHING_PROTOCOLS = 101;

        private volatile long endNanos = System.nanoTime();
        private volatile boolean forGood;

        /** Drains for good. */
        void start() {
            forGood = true;
        }

        /** Drains for a while. */
        void start(Duration howLong) {
            endNanos = System.nanoTime() + howLong.toNanos();
        }

        private boolean isDraining() {
            return forGood || System.nanoTime() - endNanos < 0;
        }

        /** To be called before anything is answered. */
        @SuppressWarnings("deprecation") // Only goAway leaves it to the client to close the connection.
        void watch(HttpServerRequest request, ResponseListener listener) {
            HttpServerResponse response = request.response();
            if (request.version() == HttpVersion.HTTP_2) {
                response.headersEndHandler(all -> listener.beforeHeaders(request));
                response.bodyEndHandler(sent -> {
                    if (isDraining()) {
                        // As late as it can be, since some clients drop what is open then. It may still reach them
                        // before the last of the answer.
                        request.connection().goAway(0, Integer.MAX_VALUE);
                    }
                });
                return;
            }
            response.headersEndHandler(all -> {
                listener.beforeHeaders(request);
                boolean endless = request.version() == HttpVersion.HTTP_1_0
                        && !response.headers().contains(HttpHeaders.CONTENT_LENGTH);
                // It may never send the body that it has held back, or take what follows for it.
                boolean bodyless = Forwarding.expectsContinue(request) && !request.isEnded();
                if (endless
                        || bodyless
                        || saysClose(request)
                        || isDraining() && response.getStatusCode() != SWITCHING_PROTOCOLS) {
                    response.headers().set(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
                }
            });
            response.bodyEndHandler(sent -> {
                if (response.headers().contains(HttpHeaders.CONNECTION, HttpHeaders.CLOSE, true)) {
                    close(request);
                }
            });
        }

        /** Vert.x sees it only where it stands alone. */
        private static boolean saysClose(HttpServerRequest request) {
            String options = request.getHeader(HttpHeaders.CONNECTION);
            return options != null
                    && options.indexOf(',') >= 0
                    && Arrays.stream(options.split(","))
                            .anyMatch(option -> option.strip().equalsIgnoreCase("close"));
        }

        /** Not before all has been read: what is left would make the system drop the end of the answer. */
        private static void close(HttpServerRequest request) {
            if (request.isEnded()) {
                request.connection().close();
            } else {
                request.end().onComplete(read -> request.connection().close());
            }
        }
    }
}
