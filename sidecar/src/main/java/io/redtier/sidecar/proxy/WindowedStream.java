package io.redtier.sidecar.proxy;

import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.redtier.sidecar.http.Http2Windows;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.streams.ReadStream;

/**
 * Reads an HTTP/2 stream, and pauses it by closing its own flow control window. A stream that Vert.x pauses also occupies the
 * window of its connection, so a few of them would stall the streams of all other clients. The bytes that still arrive are
 * collected in one buffer, however small their frames are. For one event loop.
 */
final class WindowedStream implements ReadStream<Buffer> {
    private final ReadStream<Buffer> source;
    private final HttpConnection connection;
    private final int streamId;
    private Handler<Buffer> onData;
    private Handler<Void> onEnd;
    private boolean started;
    private boolean paused;
    private boolean ended;

    /** What has arrived during the pause; null if nothing has. */
    private Buffer collected;

    /** @param source a paused stream */
    WindowedStream(ReadStream<Buffer> source, HttpConnection connection, long streamId) {
        this.source = source;
        this.connection = connection;
        this.streamId = (int) streamId;
    }

    @Override
    public WindowedStream handler(Handler<Buffer> handler) {
        onData = handler;
        source.handler(handler == null ? null : this::received);
        return this;
    }

    private void received(Buffer data) {
        if (!paused) {
            onData.handle(data);
        } else {
            collected = (collected == null ? Buffer.buffer(Http2Windows.STREAM / 8) : collected).appendBuffer(data);
        }
    }

    @Override
    public WindowedStream endHandler(Handler<Void> handler) {
        onEnd = handler;
        source.endHandler(handler == null ? null : nothing -> endIfDelivered());
        return this;
    }

    private void endIfDelivered() {
        ended = true;
        if (collected == null && onEnd != null) {
            onEnd.handle(null);
        }
    }

    @Override
    public WindowedStream exceptionHandler(Handler<Throwable> handler) {
        source.exceptionHandler(handler);
        return this;
    }

    @Override
    public WindowedStream pause() {
        if (started && !paused) {
            paused = true;
            updateWindow();
        }
        return this;
    }

    @Override
    public WindowedStream resume() {
        if (!started) {
            started = true;
            source.resume();
        } else if (paused) {
            paused = false;
            // The receiver may pause again, and must then get no further window.
            deliverCollected();
            updateWindow();
        }
        return this;
    }

    private void deliverCollected() {
        Buffer data = collected;
        collected = null;
        if (data != null && onData != null) {
            onData.handle(data);
        }
        if (data != null && ended) {
            endIfDelivered();
        }
    }

    /** Sets the window to which Netty refills the stream. */
    private void updateWindow() {
        Http2Connection http2 = Channels.http2Of(connection);
        Http2Stream stream = http2.stream(streamId);
        if (stream == null) {
            return;
        }
        Http2LocalFlowController control = http2.local().flowController();
        try {
            control.incrementWindowSize(stream, (paused ? 0 : Http2Windows.STREAM) - control.initialWindowSize(stream));
        } catch (Http2Exception e) {
            throw new IllegalStateException(e);
        }
        if (!paused) {
            Channels.contextOf(connection).flush();
        }
    }

    @Override
    public WindowedStream fetch(long amount) {
        return amount > 0 ? resume() : this;
    }
}
