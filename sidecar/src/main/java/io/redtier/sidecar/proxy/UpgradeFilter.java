package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.redtier.sidecar.internals.Channels;

/**
 * Removes each request for HTTP/2 that cannot be granted, which Vert.x would answer with 400. Only the first request of a
 * connection can upgrade, and only if it is no upload: Vert.x would read that body without flow control, and would switch
 * protocols before a 100 (Continue). One per connection.
 */
final class UpgradeFilter extends ChannelInboundHandlerAdapter {
    /** About the flow control window of a stream. */
    private static final long MAX_BODY = 64 << 10;

    static boolean isUpgrading(ChannelPipeline pipeline) {
        return Channels.upgradeHandler(pipeline) != null && pipeline.get(Http2ConnectionHandler.class) != null;
    }

    /** Vert.x builds its pipeline as soon as it knows the protocol, and must not decode a request in the same call. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        ChannelPipeline pipeline = context.pipeline();
        while (data.isReadable() && Channels.isDetectingProtocol(pipeline)) {
            context.fireChannelRead(data.readBytes(1));
        }
        ChannelHandlerContext upgrade = Channels.upgradeHandler(pipeline);
        if (upgrade != null) {
            pipeline.addBefore(upgrade.name(), null, new Requests());
        }
        if (!Channels.isDetectingProtocol(pipeline)) {
            pipeline.remove(this);
        }
        context.fireChannelRead(data);
    }

    private static boolean canUpgrade(HttpRequest request) {
        return request.decoderResult().isSuccess()
                && request.headers().contains("HTTP2-Settings")
                && !HttpUtil.is100ContinueExpected(request)
                && !HttpUtil.isTransferEncodingChunked(request)
                && HttpUtil.getContentLength(request, 0L) <= MAX_BODY;
    }

    private static final class Requests extends ChannelInboundHandlerAdapter {
        private boolean first = true;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request) {
                if (request.headers().contains(HttpHeaderNames.UPGRADE, "h2c", true)) {
                    if (first && canUpgrade(request)) {
                        context.pipeline().remove(this);
                    } else {
                        request.headers().remove(HttpHeaderNames.UPGRADE);
                    }
                }
                first = false;
            }
            context.fireChannelRead(message);
        }
    }
}
