package io.redtier.sidecar.proxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.util.ReferenceCountUtil;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Closes idle client connections, and those whose request does not go on. Vert.x's own timer would also close those
 * whose answer takes long, so it counts only until the first request. Looks at all connections now and then, which costs
 * requests nothing. For one event loop.
 */
final class IdleConnections {
    static final String HANDLER = "whole requests";

    private static final String VERTX_TIMER = "idle";
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int LOOKS = 12;

    private final Duration unfinished;
    private final Duration idle;
    private final Map<HttpConnection, Client> clients = new HashMap<>();

    /**
     * @param unfinished for how long nothing may come of a request that has begun, and of the first one; whole seconds
     * @param idle       how long a connection waits for the next request
     */
    IdleConnections(Duration unfinished, Duration idle) {
        this.unfinished = unfinished;
        this.idle = idle;
    }

    /** To be called with the options of the server that it will watch. */
    HttpServerOptions configure(HttpServerOptions options) {
        return options.setIdleTimeout((int) unfinished.toSeconds()).setIdleTimeoutUnit(TimeUnit.SECONDS);
    }

    /** Begins to watch the server, whose requests go to the handler. */
    HttpServer watch(Vertx vertx, HttpServer server, Handler<HttpConnection> onOpen, Handler<HttpServerRequest> next) {
        vertx.setPeriodic(Math.min(unfinished.toMillis(), idle.toMillis()) / LOOKS, timer -> look());
        return server.connectionHandler(connection -> {
                    opened(connection);
                    onOpen.handle(connection);
                })
                .requestHandler(request -> {
                    Client client = clients.get(request.connection());
                    if (client != null) {
                        client.last = request.version() == HttpVersion.HTTP_2 ? null : request;
                        client.waitsSince = 0;
                    }
                    next.handle(request);
                });
    }

    private void opened(HttpConnection connection) {
        Channel channel = Channels.of(connection);
        Client client = new Client(channel);
        clients.put(connection, client);
        channel.closeFuture().addListener(closed -> clients.remove(connection));
        if (channel.pipeline().get(Http2ConnectionHandler.class) == null) {
            channel.pipeline().addBefore(Channels.VERTX_HANDLER, HANDLER, client);
        }
    }

    private void look() {
        long now = System.nanoTime();
        List<HttpConnection> late = new ArrayList<>();
        clients.forEach((connection, client) -> {
            if (client.isLate(now)) {
                late.add(connection);
            }
        });
        late.forEach(HttpConnection::close);
    }

    private final class Client extends ChannelDuplexHandler {
        private final Channel channel;
        /** The request that is being served, or null. Always null for HTTP/2. */
        private HttpServerRequest last;
        /** Since when it has been seen waiting for a request; 0: it has not. */
        private long waitsSince;
        /** Whether all has come of the last request. */
        private boolean whole;

        /** The headers of the newest request, which waits for its turn if it is not {@link #last}. */
        private Object newestHeaders;

        private boolean hasRead;
        private long readSince;

        Client(Channel channel) {
            this.channel = channel;
            this.readSince = System.nanoTime();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Identity is intended.
        public void channelRead(ChannelHandlerContext context, Object message) {
            hasRead = true;
            if (isWithinPipelinedRequest() && isMalformedBody(message)) {
                ReferenceCountUtil.release(message);
                ChannelFuture unused = context.close();
                return;
            }
            whole = message == LastHttpContent.EMPTY_LAST_CONTENT
                    || !(message instanceof DefaultHttpRequest) && message instanceof LastHttpContent;
            if (message instanceof DefaultHttpRequest request) {
                newestHeaders = request.headers();
            }
            context.fireChannelRead(message);
            forgetIfFinished();
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            forgetIfFinished();
            ChannelFuture unused = context.write(message, promise);
        }

        private void forgetIfFinished() {
            if (last != null && isFinished()) {
                last = null;
                newestHeaders = null;
            }
        }

        /**
         * Vert.x throws if a connection closes within a pipelined request that has not begun. The request before it would then
         * never end. It is safe to complete the truncated request, because {@link InFlightRequests} starts none on a closed
         * connection.
         */
        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (isWithinPipelinedRequest()) {
                context.fireChannelRead(LastHttpContent.EMPTY_LAST_CONTENT);
            }
            context.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            if (isWithinPipelinedRequest()) {
                ChannelFuture unused = context.close();
            } else {
                context.fireExceptionCaught(cause);
            }
        }

        private static boolean isMalformedBody(Object message) {
            return !(message instanceof DefaultHttpRequest)
                    && message instanceof HttpContent content
                    && content.decoderResult().isFailure();
        }

        @SuppressWarnings("ReferenceEquality") // Identity is intended.
        private boolean isWithinPipelinedRequest() {
            return !whole && last != null && newestHeaders != null && newestHeaders != last.headers();
        }

        boolean isLate(long now) {
            ChannelPipeline pipeline = channel.pipeline();
            if (pipeline.get(VERTX_TIMER) != null) {
                pipeline.remove(VERTX_TIMER);
            }
            if (isWaiting(pipeline)) {
                last = null;
                waitsSince = waitsSince == 0 ? now : waitsSince;
                return now - waitsSince > idle.toNanos();
            }
            // While the app is the slow one nothing is read.
            if (hasRead || whole || !channel.config().isAutoRead()) {
                hasRead = false;
                readSince = now;
            }
            return last != null
                    // An answer that has begun may be one half of a talk.
                    && (!last.response().headWritten() || last.response().ended())
                    && now - readSince > unfinished.toNanos();
        }

        private boolean isWaiting(ChannelPipeline pipeline) {
            Http2ConnectionHandler http2 = pipeline.get(Http2ConnectionHandler.class);
            if (http2 != null) {
                return http2.connection().numActiveStreams() == 0;
            }
            return last == null || isFinished();
        }

        private boolean isFinished() {
            HttpServerResponse response = last.response();
            return whole && response.ended() && response.getStatusCode() != SWITCHING_PROTOCOLS;
        }
    }
}
