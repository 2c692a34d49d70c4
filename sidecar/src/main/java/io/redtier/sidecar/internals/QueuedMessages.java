package io.redtier.sidecar.internals;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.VertxConnection;
import io.vertx.core.net.impl.VertxHandler;
import java.util.Deque;

/**
 * Bounds the queue of a paused HTTP/1 connection, and empties it when the connection closes. Vert.x would neither deliver nor
 * release those messages, so a response would lose its end, and the buffer pool its memory.
 */
@Sharable
public final class QueuedMessages extends ChannelInboundHandlerAdapter {
    private static final QueuedMessages INSTANCE = new QueuedMessages();
    /** Enough for a head that is too large. Unread bytes would turn the close after its rejection into a reset. */
    private static final int READS_IN_SERIES = 3;

    private QueuedMessages() {}

    /** Does nothing for HTTP/2. */
    public static void protect(HttpConnection connection) {
        if (connection instanceof VertxConnection http1) {
            http1.channel().pipeline().addBefore(Channels.VERTX_HANDLER, null, INSTANCE);
            boolean isToTheApp = http1.channel().parent() == null;
            if (isToTheApp) {
                http1.channel().pipeline().addBefore(Channels.VERTX_HANDLER, null, new PausedResponses(http1));
            }
            // Vert.x stops reading only after a series of reads, which is up to 1 MiB by default.
            http1.channel()
                    .config()
                    .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                    .maxMessagesPerRead(READS_IN_SERIES);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        ChannelPipeline pipeline = context.pipeline();
        VertxConnection connection = pipeline.get(VertxHandler.class).getConnection();
        try {
            connection.doResume();
        } finally {
            // What remains are pipelined requests that will never be served.
            if (PrivateFields.read(connection, VertxConnection.class, "pending") instanceof Deque<?> queued) {
                queued.forEach(ReferenceCountUtil::release);
                queued.clear();
            }
            context.fireChannelInactive();
        }
    }
}
