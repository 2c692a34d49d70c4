package io.redtier.sidecar.api;

import io.redtier.runtime.cache.format.UnpackLimit;
import io.vertx.core.Future;
import java.util.concurrent.CompletionException;
import java.util.function.IntFunction;

/**
 * Gives one call the memory for a cached value. The size of a compressed value is known only once it is read, so a read that
 * exceeds its reservation returns the memory, waits for more, and is repeated. For one event loop.
 */
final class ValueMemory {
    private final ByteBudget budget;
    private final Call call;
    private ByteBudget.Reservation reservation;
    private int reserved;

    ValueMemory(ByteBudget budget, Call call) {
        this.budget = budget;
        this.call = call;
    }

    /**
     * Runs a read with memory for a value of this size, or of the size that the value turns out to have.
     *
     * @param read gets the number of bytes that it may decompress
     */
    <T> Future<T> read(int bytes, IntFunction<Future<T>> read) {
        release();
        reserved = bytes;
        reservation = budget.reserveAll(call, bytes);
        return reservation.granted().compose(granted -> orLarger(read.apply(bytes), read));
    }

    /** Returns the result of an attempt, or repeats the read if its value was too large. Fails with status 413 beyond the limit. */
    <T> Future<T> orLarger(Future<T> attempt, IntFunction<Future<T>> read) {
        return attempt.recover(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (!(cause instanceof UnpackLimit.ExceededException exceeded) || call.hasHungUp()) {
                return Future.failedFuture(failure);
            }
            int largest = budget.largestValue();
            if (exceeded.bytes() > largest) {
                return Future.failedFuture(ApiException.tooLarge("the value in cache \"" + call.name() + "\" has "
                        + exceeded.bytes()
                        + " bytes as it is stored or after decompression, but this sidecar has memory for at most "
                        + largest + "; the value stays in Redis for Java apps. Raise the annotation"
                        + " redtier.io/sidecar-memory-limit, or cache smaller values"));
            }
            // Doubling bounds the attempts for a value that understates its size.
            return read((int) Math.min(largest, Math.max(exceeded.bytes(), 2L * reserved)), read);
        });
    }

    /** Returns whether the call holds memory. */
    boolean isReserved() {
        return reservation != null;
    }

    void release() {
        if (reservation != null) {
            reservation.release();
            reservation = null;
        }
    }
}
