package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.redtier.sidecar.internals.NettyHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;

/** Bounds the request heads of HTTP/2, and measures the one that a connection is receiving. One per connection. */
final class Http2Heads extends Http2FrameListenerDecorator {
    /**
     * The limit that clients are told. Netty closes the whole connection for a head that exceeds it by a quarter, so it lies far
     * above {@link ProxyVerticle#MAX_HEAD}, which only rejects the request.
     */
    static final int MAX_DECODED = 4 * ProxyVerticle.MAX_HEAD;

    /** The bytes since the last complete frame of the common types. */
    private long undecoded;

    Http2Heads(Http2FrameListener next) {
        super(next);
    }

    /** Answers an HTTP/2 request whose head is too large as the HTTP/1 decoder would, and returns whether it did. */
    static boolean rejectIfTooLarge(HttpServerRequest request) {
        if (request.version() != HttpVersion.HTTP_2) {
            return false;
        }
        int bytes = 0;
        for (var headers = NettyHeaders.entries(request.headers()); headers.hasNext(); ) {
            var header = headers.next();
            bytes += header.getKey().length() + header.getValue().length();
        }
        boolean longTarget = request.uri() != null && request.uri().length() > ProxyVerticle.MAX_HEAD;
        if (!longTarget && bytes <= ProxyVerticle.MAX_HEAD) {
            return false;
        }
        request.response().setStatusCode(longTarget ? 414 : 431).end();
        return true;
    }

    /** To be called before the decoder gets the bytes. */
    void received(int bytes) {
        undecoded += bytes;
    }

    long incompleteBytes() {
        return Math.min(undecoded, MAX_DECODED);
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean end)
            throws Http2Exception {
        undecoded = 0;
        return super.onDataRead(context, stream, data, padding, end);
    }

    /** Netty's decoder reports all heads through this method, with a default priority if they have none. */
    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean end)
            throws Http2Exception {
        undecoded = 0;
        super.onHeadersRead(context, stream, headers, dependency, weight, exclusive, padding, end);
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext context, int stream, int increment) throws Http2Exception {
        undecoded = 0;
        super.onWindowUpdateRead(context, stream, increment);
    }

    @Override
    public void onPingRead(ChannelHandlerContext context, long data) throws Http2Exception {
        undecoded = 0;
        super.onPingRead(context, data);
    }
}
