package io.redtier.sidecar.proxy;

import io.redtier.sidecar.http.Http2Windows;
import io.redtier.sidecar.internals.Channels;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.streams.WriteStream;

/**
 * Writes a request body to the app, and bounds and counts the part that the app has not taken yet. Vert.x would queue a whole
 * {@link Http2Windows#CONNECTION} for each HTTP/2 stream, while the connection stays writable. For one event loop.
 */
final class Upload implements WriteStream<Buffer>, StalledConnections.Stream {
    private static final int MAX_QUEUED = 64 << 10;
    /** Small enough for every request in flight to hold this much. */
    private static final int FREE_BYTES = 8 << 10;
    /** The full queue, and what is read from the client before the {@link UploadGate} counts it. */
    private static final int STALLED_BYTES = 144 << 10;

    private final Context eventLoop = Vertx.currentContext();
    private final Attempt attempt;
    private final HttpClientRequest request;
    private final long length;
    private final long stalledBytes;
    private final StalledConnections stalled;
    private final Runnable onCancel;
    private Handler<Void> onDrain;
    private long written;
    private long queued;
    private boolean counted;
    private boolean failed;
    private boolean ended;

    /** @param length of the body, or -1 if it is unknown */
    Upload(Attempt attempt, HttpVersion client, long length, StalledConnections stalled, Runnable onCancel) {
        this.attempt = attempt;
        this.request = attempt.request();
        this.length = length;
        // An HTTP/1 connection to the app stalls, and is counted. That leaves what the WindowedStream of the client
        // collects.
        long most = request.version() == HttpVersion.HTTP_2
                ? STALLED_BYTES
                : client == HttpVersion.HTTP_2 ? Http2Windows.STREAM : 0;
        this.stalledBytes = length < 0 ? most : Math.min(most, length);
        this.stalled = stalled;
        this.onCancel = onCancel;
    }

    /** Returns the most memory that the body holds until the app reads it. */
    long bytes() {
        return Math.max(counted ? stalledBytes : 0, queued);
    }

    /** Whether a written part of the body has not reached the app. */
    boolean hasUnsentBytes() {
        return failed || queued > 0;
    }

    /** Whether a write has failed, so that the rest of the body is of no use. */
    boolean hasFailed() {
        return failed;
    }

    boolean mayBeUnprocessed() {
        return attempt.mayBeUnprocessed();
    }

    /** Sends the head alone if no part of the body has arrived with it, because the client may wait for the app first. */
    void writeHeadSoon() {
        if (written == 0 && !ended && (request.isChunked() || length > 0)) {
            eventLoop.runOnContext(later -> {
                if (written == 0 && !ended) {
                    request.writeHead();
                }
            });
        }
    }

    /** Resets the request, and drops its queue. */
    void cancel() {
        onCancel.run();
        AppCodec.abort(request);
        if (queued > 0 && request.version() != HttpVersion.HTTP_2) {
            StalledConnections.closeUnflushed(Channels.of(request.connection()));
        }
    }

    @Override
    public void abortLater(Runnable onAbort) {
        eventLoop.runOnContext(later -> {
            onAbort.run();
            if (queued > 0) {
                cancel();
            }
        });
    }

    @Override
    public Future<Void> write(Buffer data) {
        int size = data.length();
        written += size;
        queued += size;
        Future<Void> sent = request.write(data).andThen(result -> dequeue(size, result.failed()));
        if (!counted && queued > FREE_BYTES && stalledBytes > 0) {
            counted = true;
            if (!stalled.tryAddStream(this, stalledBytes)) {
                abortLater(() -> {});
            }
        }
        return sent;
    }

    private void dequeue(int size, boolean lost) {
        failed |= lost;
        queued -= size;
        if (counted && queued <= FREE_BYTES) {
            counted = false;
            stalled.remove(this);
        }
        if (onDrain != null && queued <= FREE_BYTES) {
            Handler<Void> drained = onDrain;
            onDrain = null;
            drained.handle(null);
        }
    }

    @Override
    public Future<Void> end() {
        ended = true;
        return request.end();
    }

    /** A pause after the last byte would hide the end of the body, so that a whole write would count as incomplete. */
    @Override
    public boolean writeQueueFull() {
        return written != length && (queued > MAX_QUEUED || request.writeQueueFull());
    }

    /** The body sets this handler whenever it pauses. */
    @Override
    public Upload drainHandler(Handler<Void> handler) {
        onDrain = handler;
        request.drainHandler(handler);
        return this;
    }

    @Override
    public Upload exceptionHandler(Handler<Throwable> handler) {
        request.exceptionHandler(handler);
        return this;
    }

    @Override
    public Upload setWriteQueueMaxSize(int maxSize) {
        return this;
    }
}
