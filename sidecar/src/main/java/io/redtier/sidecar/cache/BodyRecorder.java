package io.redtier.sidecar.cache;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.util.function.Function;

/**
 * Records a response body while it streams to its client, up to a limit. Until then it reads as fast as the app writes, so that a
 * slow client delays no other request for the same response; above the limit the body streams on at the client's pace.
 * For one event loop.
 */
public final class BodyRecorder implements ReadStream<Buffer> {
    private final ReadStream<Buffer> source;
    private final long limit;
    private final BodyMemoryBudget bodyMemoryBudget;
    private final Function<byte[], Future<?>> onBody;
    private Buffer recorded = Buffer.buffer();
    /** Bytes that the client has not read yet, besides what any connection may hold. */
    private long unsentBytes;

    private boolean paused;
    private boolean tooLarge;
    private boolean aboveLimit;
    private long declaredLength = -1;

    /**
     * @param onBody gets the body once, or null if it is too large or has failed; its memory is reserved until the returned
     *               future is complete
     */
    public BodyRecorder(
            ReadStream<Buffer> source,
            long limit,
            BodyMemoryBudget bodyMemoryBudget,
            Function<byte[], Future<?>> onBody) {
        this.source = source;
        this.limit = limit;
        this.bodyMemoryBudget = bodyMemoryBudget;
        this.onBody = onBody;
    }

    /**
     * Ends the recording before the last byte is passed on. A client that knows the length does not wait for the end of the
     * stream, and its next request must not find this one still counted as a load.
     *
     * @param length of the body, or -1 if it is unknown
     */
    void expect(long length) {
        declaredLength = length;
    }

    /** Records without a client. */
    void drain() {
        try {
            exceptionHandler(failure -> {});
        } catch (IllegalStateException brokenOff) {
            end(null);
            return;
        }
        endHandler(nothing -> {});
        handler(buffer -> {});
        resume();
    }

    /** The client has all of it, or nobody wants the rest. */
    public void close() {
        end(null);
        releaseUnsent();
    }

    /** Whether there was no room for the body; else it may have failed only this time. */
    boolean isTooLarge() {
        return tooLarge;
    }

    /** Returns whether the body has exceeded the limit, so that it would not be stored with more memory either. */
    boolean isAboveLimit() {
        return aboveLimit;
    }

    private void releaseUnsent() {
        bodyMemoryBudget.release(unsentBytes);
        unsentBytes = 0;
    }

    private void record(Buffer part) {
        if (recorded == null) {
            return;
        }
        // As long as the client is slow the part itself waits in memory, besides its copy.
        long waiting = paused ? part.length() : 0;
        aboveLimit = recorded.length() + part.length() > limit;
        if (aboveLimit || !bodyMemoryBudget.tryReserve(part.length() + waiting)) {
            tooLarge = true;
            end(null);
            if (paused) {
                source.pause();
            }
        } else {
            unsentBytes += waiting;
            recorded.appendBuffer(part);
            if (recorded.length() == declaredLength) {
                end(recorded.getBytes());
            }
        }
    }

    private void end(byte[] body) {
        if (recorded != null) {
            int taken = recorded.length();
            recorded = null;
            onBody.apply(body).onComplete(done -> bodyMemoryBudget.release(taken));
        }
    }

    @Override
    public BodyRecorder handler(Handler<Buffer> handler) {
        source.handler(
                handler == null
                        ? null
                        : part -> {
                            record(part);
                            handler.handle(part);
                        });
        return this;
    }

    @Override
    public BodyRecorder endHandler(Handler<Void> handler) {
        source.endHandler(
                handler == null
                        ? null
                        : nothing -> {
                            end(recorded == null ? null : recorded.getBytes());
                            handler.handle(null);
                        });
        return this;
    }

    @Override
    public BodyRecorder exceptionHandler(Handler<Throwable> handler) {
        source.exceptionHandler(
                handler == null
                        ? null
                        : failure -> {
                            end(null);
                            handler.handle(failure);
                        });
        return this;
    }

    @Override
    public BodyRecorder pause() {
        paused = true;
        if (recorded == null) {
            source.pause();
        }
        return this;
    }

    @Override
    public BodyRecorder resume() {
        paused = false;
        releaseUnsent();
        source.resume();
        return this;
    }

    @Override
    public BodyRecorder fetch(long amount) {
        source.fetch(amount);
        return this;
    }
}
