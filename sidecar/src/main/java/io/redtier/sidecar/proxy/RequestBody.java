package io.redtier.sidecar.proxy;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.streams.Pipe;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;

/**
 * The body of a request on its way to the app. It can be sent again while the app may not have processed it. The app may also
 * answer without having read all of it: that is no failure here, because the proxy would give up the response. The rest of the
 * body is then discarded. For one event loop.
 */
final class RequestBody implements ReadStream<Buffer>, Pipe<Buffer> {
    private final ReadStream<Buffer> body;
    private final boolean repeatable;
    private boolean started;
    private boolean ended;

    /** Everything that the client has sent; null if the body cannot be sent again. */
    private KeptBodies.Copy copy;

    /** Where the body goes; null between two attempts. */
    private Upload upload;

    private Runnable onStart;

    /** @param repeatable whether the request may be sent again even if the app has processed it */
    RequestBody(ReadStream<Buffer> body, KeptBodies.Copy copy, boolean repeatable) {
        this.repeatable = repeatable;
        this.body = body;
        this.copy = copy;
    }

    /** Hardly any GET has a body, and then it says of what type; that it is over is not known before it is read. */
    static boolean isPossible(HttpServerRequest request) {
        return !request.method().equals(HttpMethod.GET) && !request.method().equals(HttpMethod.HEAD)
                || request.headers().contains(HttpHeaders.CONTENT_TYPE);
    }

    /** Sets where the body goes. {@code onStart} runs when the proxy has prepared the request, before any byte is sent. */
    void sendThrough(Upload upload, Runnable onStart) {
        this.upload = upload;
        this.onStart = onStart;
    }

    boolean hasUnsentBytes() {
        return upload != null && upload.hasUnsentBytes();
    }

    /** Ends the current attempt, and returns true, if the next one can send the body from its beginning. */
    boolean tryRewind() {
        if (copy == null) {
            return false;
        }
        upload = null;
        pause();
        return true;
    }

    /** Drops the copy, because no further attempt follows. */
    void forget() {
        if (copy != null) {
            copy.release();
            copy = null;
        }
    }

    @Override
    public Pipe<Buffer> pipe() {
        return this;
    }

    /**
     * Writes to the {@link Upload}. A failed future makes the proxy reset the request, even one that the app has answered, so
     * it fails only if the copy was dropped between two attempts.
     */
    @Override
    public Future<Void> to(WriteStream<Buffer> app) {
        if (started && copy == null) {
            return Future.failedFuture("the body of the request cannot be sent again");
        }
        onStart.run();
        Upload current = upload;
        if (started) {
            copy.parts().forEach(current::write);
        } else {
            started = true;
            body.handler(this::received).endHandler(end -> ended()).exceptionHandler(failure -> clientFailed());
        }
        // A write can fail the attempt.
        if (!current.equals(upload)) {
            return Future.succeededFuture();
        }
        if (ended) {
            current.end();
        } else if (!pauseIfFull()) {
            resume();
        }
        current.writeHeadSoon();
        return Future.succeededFuture();
    }

    private void received(Buffer part) {
        // A GET with which a client changes to HTTP/2 has an empty part, and no framing with which it could be written.
        if (part.length() == 0) {
            return;
        }
        if (upload != null && !upload.hasFailed()) {
            upload.write(part);
            pauseIfFull();
        }
        if (copy != null && ((upload != null && !repeatable && !upload.mayBeUnprocessed()) || !copy.tryAdd(part))) {
            forget();
        }
    }

    private boolean pauseIfFull() {
        // A write can fail the attempt.
        if (upload == null || upload.hasFailed() || !upload.writeQueueFull()) {
            return false;
        }
        Upload full = upload;
        pause();
        full.drainHandler(drained -> {
            if (full.equals(upload)) {
                resume();
            }
        });
        return true;
    }

    private void ended() {
        ended = true;
        if (upload != null && !upload.hasFailed()) {
            upload.end();
        }
    }

    private void clientFailed() {
        forget();
        if (upload != null && !ended) {
            upload.cancel();
        }
    }

    /** A request of HTTP/2 refuses this after its end, and also {@link #resume}. */
    @Override
    public RequestBody pause() {
        if (!ended) {
            body.pause();
        }
        return this;
    }

    /** The proxy also calls this to discard the body after a failure. */
    @Override
    public RequestBody resume() {
        if (!ended) {
            body.resume();
        }
        return this;
    }

    @Override
    public RequestBody fetch(long amount) {
        return resume();
    }

    // The proxy only pipes the body, and its settings for the pipe are those above.

    @Override
    public RequestBody handler(Handler<Buffer> handler) {
        return this;
    }

    @Override
    public RequestBody endHandler(Handler<Void> handler) {
        return this;
    }

    @Override
    public RequestBody exceptionHandler(Handler<Throwable> handler) {
        return this;
    }

    @Override
    public Pipe<Buffer> endOnFailure(boolean end) {
        return this;
    }

    @Override
    public Pipe<Buffer> endOnSuccess(boolean end) {
        return this;
    }

    @Override
    public Pipe<Buffer> endOnComplete(boolean end) {
        return this;
    }

    @Override
    public void close() {
        forget();
    }
}
