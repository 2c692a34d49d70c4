package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts a client connection while its request body waits in the heap for the app, and closes it if it starts a large upload
 * while too many others wait. Closing a waiting connection instead would free its memory too late. One per connection.
 */
final class UploadGate extends ChannelDuplexHandler {

    /** Small enough for every request in flight to hold this much. */
    private static final int LARGE = 8 * 1024;

    /** The queue of a request body. Its stalled connection to the app counts separately. */
    private static final int BYTES = 192 << 10;
    /** This many uploads may wait while other work fills the budget. */
    private static final int ALWAYS_ALLOWED = 4;

    private final MemoryBudget memory;
    private final AtomicInteger waiting;
    private final int limit;
    private final Runnable onShed;
    private boolean counted;
    private long bytesInThisRead;

    /** @param waiting the number of waiting uploads, shared by all connections */
    UploadGate(AtomicInteger waiting, int limit, MemoryBudget memory, Runnable onShed) {
        this.memory = memory;
        this.waiting = waiting;
        this.limit = limit;
        this.onShed = onShed;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            bytesInThisRead += bytes.readableBytes();
            if (bytesInThisRead > LARGE && exceedsLimit(context)) {
                bytes.release();
                onShed.run();
                ChannelFuture unused = context.close();
                return;
            }
        }
        context.fireChannelRead(message);
    }

    /** Vert.x turns automatic reading off when the queue of the request body is full. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        bytesInThisRead = 0;
        context.fireChannelReadComplete();
        boolean waits = context.channel().isActive()
                && !context.channel().config().isAutoRead()
                // An HTTP/2 connection is paused only by its gate, which counts what it holds.
                && context.pipeline().get(Http2Gate.class) == null;
        if (waits && exceedsLimit(context)) {
            onShed.run();
            ChannelFuture unused = context.close();
        } else {
            count(waits);
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (context.channel().config().isAutoRead()) {
            count(false);
        }
        context.read();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        count(false);
        context.fireChannelInactive();
    }

    /** WebSockets and HTTP/2 connections have no request decoder, and are never closed here. */
    private boolean exceedsLimit(ChannelHandlerContext context) {
        return !counted && isFull() && context.pipeline().get(HttpRequestDecoder.class) != null;
    }

    private boolean isFull() {
        int uploads = waiting.get();
        return uploads >= limit || (uploads >= ALWAYS_ALLOWED && memory.free(Priority.BACKLOG) < BYTES);
    }

    private void count(boolean waits) {
        if (waits != counted) {
            counted = waits;
            memory.reserve(waits ? BYTES : -BYTES);
            waiting.addAndGet(waits ? 1 : -1);
        }
    }
}
