package io.redtier.sidecar.internals;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.vertx.core.net.impl.VertxConnection;
import java.lang.reflect.Field;
import java.util.Deque;

/**
 * Stops reading a paused HTTP/1 response as soon as a part of its body is queued. Vert.x reads on until eight parts are
 * queued. They would keep several read buffers of 64 KiB, so that stalled downloads exhaust the direct memory before the
 * memory budget sheds them. One per connection.
 */
final class PausedResponses extends ChannelInboundHandlerAdapter {
    private static final Field QUEUE = PrivateFields.find(VertxConnection.class, "pending");
    /** While this field is false, Vert.x resumes reading when the queue has become empty. */
    private static final Field READS = PrivateFields.find(VertxConnection.class, "autoRead");

    private final VertxConnection connection;

    PausedResponses(VertxConnection connection) {
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IllegalAccessException {
        context.fireChannelRead(message);
        // After the last part, the connection may belong to a WebSocket, whose reading Vert.x would never resume.
        boolean continues = message instanceof HttpContent && !(message instanceof LastHttpContent);
        if (continues && QUEUE.get(connection) instanceof Deque<?> queued && !queued.isEmpty()) {
            READS.setBoolean(connection, false);
            context.channel().config().setAutoRead(false);
        }
    }
}
