package io.redtier.sidecar.proxy;

import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2Stream;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.streams.WriteStream;
import java.util.function.BooleanSupplier;

/**
 * Counts a forwarded HTTP/2 response in the memory budget while its client does not read it. Flow control stalls such a stream
 * while its connection stays writable. For one event loop.
 */
final class CountedStream implements WriteStream<Buffer>, StalledConnections.Stream {
    /** The full queue of a paused response, and the last read from the app. */
    private static final int MAX_BYTES = 192 << 10;
    /** A stream of small messages queues less: at most one read, and about this many of its parts. */
    private static final int QUEUED_PARTS = 96;

    private static final int READ_BYTES = 64 << 10;

    private final Context eventLoop = Vertx.currentContext();
    private final WriteStream<Buffer> response;
    private final StalledConnections stalled;
    private final Runnable abortRequest;
    private final BooleanSupplier isWritable;
    private final long length;
    private Handler<Void> onDrain;
    private Future<Void> lastWrite = Future.succeededFuture();
    private long written;
    private long largestPart;
    private boolean counted;
    private boolean awaitsWrites;
    private boolean aborted;

    /**
     * @param length of the body, or -1 if it is unknown
     * @param abortRequest resets the stream and the request to the app
     */
    CountedStream(
            HttpServerRequest request,
            WriteStream<Buffer> response,
            long length,
            StalledConnections stalled,
            Runnable abortRequest) {
        this.isWritable = writabilityOf(request);
        this.response = response;
        this.length = length;
        this.stalled = stalled;
        this.abortRequest = abortRequest;
    }

    private static BooleanSupplier writabilityOf(HttpServerRequest request) {
        Http2Connection http2 = Channels.http2Of(request.connection());
        Http2Stream stream = http2.stream((int) request.streamId());
        return () -> stream == null || http2.remote().flowController().isWritable(stream);
    }

    /** A pipe sets this handler whenever it pauses. */
    @Override
    public CountedStream drainHandler(Handler<Void> handler) {
        onDrain = handler;
        response.exceptionHandler(reset -> abortLater(() -> {}));
        counted = true;
        long queued = length < 0 ? Math.min(READ_BYTES, written) + QUEUED_PARTS * largestPart : length;
        if (!stalled.tryAddStream(this, Math.min(MAX_BYTES, queued))) {
            aborted = true;
            resume();
            abortLater(() -> {});
        } else if (!awaitsWrites) {
            awaitsWrites = true;
            resumeWhenWritten();
        }
        return this;
    }

    /** The cache keeps writing a recorded response during a pause, so the last write can change. */
    private void resumeWhenWritten() {
        lastWrite.onSuccess(sent -> {
            if (lastWrite.isComplete()) {
                awaitsWrites = false;
                resume();
            } else {
                resumeWhenWritten();
            }
        });
    }

    /** Stops counting the stream. */
    void release() {
        if (counted) {
            counted = false;
            stalled.remove(this);
        }
    }

    private void resume() {
        release();
        onDrain.handle(null);
    }

    /** Resumes the pipe, so that its queue is discarded. For any thread. */
    @Override
    public void abortLater(Runnable onAbort) {
        eventLoop.runOnContext(later -> {
            onAbort.run();
            aborted = true;
            abortRequest.run();
            resume();
        });
    }

    @Override
    public Future<Void> write(Buffer data) {
        written += data.length();
        largestPart = Math.max(largestPart, data.length());
        lastWrite = aborted ? failure() : response.write(data);
        return lastWrite;
    }

    @Override
    public Future<Void> end() {
        return aborted ? failure() : response.end();
    }

    private static Future<Void> failure() {
        return Future.failedFuture("the client has stopped reading the response");
    }

    /** Vert.x would queue 16 more parts before it reports a stalled stream. */
    @Override
    public boolean writeQueueFull() {
        return !aborted && !lastWrite.isComplete() && !isWritable.getAsBoolean();
    }

    @Override
    public CountedStream exceptionHandler(Handler<Throwable> handler) {
        response.exceptionHandler(handler);
        return this;
    }

    @Override
    public CountedStream setWriteQueueMaxSize(int maxSize) {
        response.setWriteQueueMaxSize(maxSize);
        return this;
    }
}
