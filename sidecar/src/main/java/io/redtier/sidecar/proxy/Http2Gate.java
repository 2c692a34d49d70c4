package io.redtier.sidecar.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Stream;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Keeps the data of an HTTP/2 connection from the decoder while its event loop is overloaded. A new connection waits for its
 * admission. An open one gets a GOAWAY, and finishes the requests that have started. One per connection.
 */
final class Http2Gate extends ChannelInboundHandlerAdapter {
    private static final ByteBuf PREFACE = Http2CodecUtil.connectionPrefaceBuf();
    /** How long a new connection can wait, and how long the data that follows a GOAWAY stays unread. */
    private static final int HOLD_SECONDS = 3;

    private final Function<EventLoop, Http2Pacer> pacers;
    private final MemoryBudget memory;
    private final Runnable onShed;
    private final Runnable admission = this::resume;
    private final Queue<ByteBuf> held = new ArrayDeque<>(1);
    private ChannelHandlerContext context;
    private Http2Pacer pacer;
    private Http2ConnectionHandler http2;
    private boolean isNew = true;
    private boolean refusing;
    private Future<?> expiry;

    Http2Gate(Function<EventLoop, Http2Pacer> pacers, MemoryBudget memory, Runnable onShed) {
        this.pacers = pacers;
        this.memory = memory;
        this.onShed = onShed;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        pacer = pacers.apply(added.channel().eventLoop());
    }

    /** Starts to follow the streams, or leaves a connection that uses HTTP/1. */
    void established() {
        isNew = false;
        http2 = context.pipeline().get(Http2ConnectionHandler.class);
        if (http2 == null) {
            context.pipeline().remove(this);
        } else {
            http2.connection().addListener(pacer);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ignored, Object message) {
        ByteBuf data = (ByteBuf) message;
        if (refusing) {
            data.release();
        } else if (!held.isEmpty() || mustWait(data) || mustLeave()) {
            hold(data);
        } else {
            context.fireChannelRead(data);
        }
        isNew = false;
    }

    /** A decoder that has received nothing would ask for more data. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ignored) {
        if (held.isEmpty()) {
            context.fireChannelReadComplete();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ignored) {
        discardHeld();
        context.fireChannelInactive();
    }

    private boolean mustWait(ByteBuf data) {
        return isNew
                && ByteBufUtil.equals(data, data.readerIndex(), PREFACE, 0, PREFACE.readableBytes())
                && pacer.isOverloaded();
    }

    private boolean mustLeave() {
        return http2 != null && !http2.connection().goAwaySent() && !pacer.hasTimeFor(this);
    }

    private void hold(ByteBuf data) {
        memory.reserve(data.capacity());
        held.add(data);
        if (held.size() == 1) {
            if (http2 == null) {
                pacer.enqueue(admission);
            } else {
                askToLeave();
            }
            context.channel().config().setAutoRead(false);
            expiry = context.executor().schedule(this::expire, HOLD_SECONDS, TimeUnit.SECONDS);
        }
        if (memory.free(Priority.ACCEPTED) < 0) {
            expire();
        }
    }

    /** This GOAWAY refuses no stream, because Netty would abort the connection at the next reset of a refused one. */
    private void askToLeave() {
        onShed.run();
        sendGoAway(Integer.MAX_VALUE);
        http2.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                context.executor().execute(Http2Gate.this::refuseHeldIfIdle);
            }
        });
        context.executor().execute(this::refuseHeldIfIdle);
    }

    /** Tells the client which requests it can safely repeat. It closes the connection, when it has read its responses. */
    private void refuseHeldIfIdle() {
        if (!held.isEmpty()
                && context.channel().isActive()
                && http2.connection().numActiveStreams() == 0) {
            refusing = true;
            discardHeld();
            sendGoAway(http2.connection().remote().lastStreamCreated());
            context.channel().config().setAutoRead(true);
        }
    }

    private void sendGoAway(int lastStream) {
        ChannelHandlerContext codec = context.pipeline().context(http2);
        ChannelFuture unused =
                http2.goAway(codec, lastStream, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER, codec.newPromise());
        // Vert.x flushes nothing until it has seen the end of a read.
        context.fireChannelReadComplete();
    }

    /** Requests that have started may need the held data, such as the rest of an upload. */
    private void expire() {
        if (http2 == null) {
            onShed.run();
            refusing = true;
            discardHeld();
            ChannelFuture unused = context.close();
        } else {
            resume();
        }
    }

    private void resume() {
        stopWaiting();
        context.channel().config().setAutoRead(true);
        while (!held.isEmpty() && context.channel().isActive()) {
            context.fireChannelRead(takeHeld());
        }
        context.fireChannelReadComplete();
    }

    private void discardHeld() {
        stopWaiting();
        while (!held.isEmpty()) {
            takeHeld().release();
        }
    }

    private ByteBuf takeHeld() {
        ByteBuf data = held.remove();
        memory.release(data.capacity());
        return data;
    }

    private void stopWaiting() {
        if (expiry != null) {
            expiry.cancel(false);
            expiry = null;
            pacer.dequeue(admission);
        }
    }
}
