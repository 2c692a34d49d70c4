package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.redtier.sidecar.internals.Channels;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;

/** Counts a client connection and its buffers in the memory budget, and closes it if they cannot grow. One per connection. */
final class ConnectionMemory extends ChannelDuplexHandler {
    /** An idle HTTP/1 connection whose header lines are at most {@link #FREE_LINE} bytes long. */
    static final int BYTES = 6 << 10;

    private static final int FREE_LINE = 2 << 10;
    /** What a WebSocket needs in addition, for its connection to the app. */
    private static final int WEBSOCKET_BYTES = 3 << 10;

    private static final int HTTP2_BYTES = 12 << 10;
    /** An HTTP/2 connection with fewer buffered bytes of uploads is never closed. */
    private static final int HTTP2_FREE_UPLOADS = 128 << 10;
    /** An incomplete head is in a network buffer, which grows by doubling, and in the decoder. */
    private static final int HEAD_COPIES = 3;

    private final MemoryBudget memory;
    private final Runnable onShed;
    private Http2Connection http2;
    private Http2Heads http2Heads;
    private boolean awaitsHead = true;
    private PipelinedRequests pipelined;
    private boolean rejected;
    private boolean decoded;
    private boolean closed;
    /** The decoder keeps a buffer for the longest line that it has read. */
    private int lineBuffer = FREE_LINE;
    /** What is reserved in addition to {@link #BYTES}. */
    private long extra;

    /** Takes over a reservation of {@link #BYTES}. */
    ConnectionMemory(MemoryBudget memory, Runnable onShed) {
        this.memory = memory;
        this.onShed = onShed;
    }

    /** Starts to follow the requests, once the protocol is known. */
    void established(ChannelPipeline pipeline) {
        Http2ConnectionHandler handler = pipeline.get(Http2ConnectionHandler.class);
        awaitsHead = false;
        if (handler == null) {
            pipeline.addBefore(Channels.VERTX_HANDLER, "request heads", new Heads());
            pipelined = new PipelinedRequests(memory, onShed);
            // IdleConnections must see the same messages as Vert.x.
            String next =
                    pipeline.get(IdleConnections.HANDLER) == null ? Channels.VERTX_HANDLER : IdleConnections.HANDLER;
            pipeline.addBefore(next, "pipelined requests", pipelined);
        } else {
            http2 = handler.connection();
            http2Heads = new Http2Heads(handler.decoder().frameListener());
            handler.decoder().frameListener(http2Heads);
            // It was accepted at the size of an HTTP/1 connection.
            countUploads();
            shedIf(pipeline.context(this), memory.free(Priority.CONNECTION) < 0);
        }
    }

    /** Notes that a request begins, or gets a 503 because the budget has no room. */
    void started(Channel channel, boolean hasRoom) {
        if (pipelined != null) {
            pipelined.started(channel);
            rejected = !hasRoom;
        }
    }

    /** Releases the memory of the handshake and of the decoder. */
    void upgraded() {
        awaitsHead = false;
        resize(WEBSOCKET_BYTES);
    }

    void closed() {
        resize(0);
        closed = true;
        memory.release(BYTES);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        int bytes = message instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        long before = extra;
        int lineBefore = lineBuffer;
        rejected = false;
        decoded = false;
        if (http2Heads != null) {
            http2Heads.received(bytes);
        }
        context.fireChannelRead(message);
        if (http2 != null) {
            countUploads();
            shedIf(context, extra > Math.max(before, HTTP2_FREE_UPLOADS) && memory.free(Priority.ACCEPTED) < 0);
        } else if (awaitsHead && !decoded) {
            resize(extra + (long) HEAD_COPIES * bytes);
            shedIf(context, memory.free(Priority.REQUEST) < 0);
        } else if (rejected && extra > lineBefore - FREE_LINE) {
            // The request got a 503, but its connection would keep the larger buffer.
            ChannelFuture unused = context.channel().close();
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (http2 != null) {
            countUploads();
        }
        context.flush();
    }

    private void countUploads() {
        resize(HTTP2_BYTES
                + HEAD_COPIES * http2Heads.incompleteBytes()
                + http2.local().flowController().unconsumedBytes(http2.connectionStream()));
    }

    private void shedIf(ChannelHandlerContext context, boolean full) {
        if (full && !closed) {
            onShed.run();
            ChannelFuture unused = context.close();
        }
    }

    private void resize(long bytes) {
        if (bytes != extra && !closed) {
            memory.reserve(bytes - extra);
            extra = bytes;
        }
    }

    /** Sees the decoded requests of HTTP/1. */
    private final class Heads extends ChannelInboundHandlerAdapter {
        @Override
        @SuppressWarnings("ReferenceEquality") // Identity is intended.
        public void channelRead(ChannelHandlerContext context, Object message) {
            decoded = true;
            if (message instanceof DefaultHttpRequest request) {
                awaitsHead = false;
                count(request);
            } else {
                awaitsHead = message == LastHttpContent.EMPTY_LAST_CONTENT || message instanceof LastHttpContent;
            }
            context.fireChannelRead(message);
        }

        private void count(DefaultHttpRequest request) {
            int longest = request.uri().length();
            for (var headers = request.headers().iteratorCharSequence(); headers.hasNext(); ) {
                longest = Math.max(longest, headers.next().getValue().length());
            }
            lineBuffer = Math.max(lineBuffer, 2 * Integer.highestOneBit(longest));
            // The handshake of a WebSocket does not count as a request in flight.
            long handshake = request.headers().contains(HttpHeaderNames.UPGRADE)
                    ? InFlightRequests.bytesOf(request.uri(), request.headers())
                    : 0;
            resize(handshake + lineBuffer - FREE_LINE);
        }
    }
}
