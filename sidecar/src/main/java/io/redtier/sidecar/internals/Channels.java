package io.redtier.sidecar.internals;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.core.http.impl.http2.codec.Http1xUpgradeToH2CHandler;
import io.vertx.core.http.impl.tcp.Http1xOrH2CHandler;
import io.vertx.core.http.impl.tcp.TcpHttpServer;
import io.vertx.core.internal.CloseableResource;
import io.vertx.core.internal.http.HttpServerInternal;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.net.impl.tcp.NetServerImpl;

/** The channels of Netty behind the connections and servers of Vert.x. */
public final class Channels {
    /** The name of Vert.x's own handler, which is the last of each pipeline. */
    public static final String VERTX_HANDLER = "handler";

    private Channels() {}

    public static Channel of(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** Returns the position of Vert.x's own handler in the pipeline. */
    public static ChannelHandlerContext contextOf(HttpConnection connection) {
        return ((ConnectionBase) connection).channelHandlerContext();
    }

    /** Returns the streams and flow control of an HTTP/2 connection. */
    public static Http2Connection http2Of(HttpConnection connection) {
        return ((Http2ConnectionHandler) contextOf(connection).handler()).connection();
    }

    /** Returns whether a connection has bytes that it has not sent, or an open HTTP/2 stream. For any thread. */
    public static boolean isSending(Channel channel) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        return (buffer != null && buffer.totalPendingWriteBytes() > 0)
                || (http2 != null && http2.connection().numActiveStreams() > 0);
    }

    /** Returns the socket of a listening server. Servers that share a port have the same one. */
    public static Channel socketOf(HttpServer server) {
        Object tcp = ((TcpHttpServer) ((HttpServerInternal) server).unwrap()).tcpServer();
        Object shared = ((CloseableResource<?>) PrivateFields.read(tcp, NetServerImpl.class, "resource")).get();
        return (Channel) ((Future<?>) PrivateFields.read(shared, shared.getClass(), "bindFuture")).result();
    }

    /** Returns when a client connection received its last response, in epoch milliseconds, or 0. */
    public static long lastResponseMillis(HttpConnection connection) {
        return ((HttpClientConnection) connection).lastResponseReceivedTimestamp();
    }

    /** Whether Vert.x still waits for the bytes that distinguish HTTP/1 from HTTP/2. */
    public static boolean isDetectingProtocol(ChannelPipeline pipeline) {
        return pipeline.get(Http1xOrH2CHandler.class) != null;
    }

    /** Returns the handler that upgrades a first request to HTTP/2, or null once that request has arrived. */
    public static ChannelHandlerContext upgradeHandler(ChannelPipeline pipeline) {
        return pipeline.context(Http1xUpgradeToH2CHandler.class);
    }
}
