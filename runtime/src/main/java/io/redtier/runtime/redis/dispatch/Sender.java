package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.flow.RoundTripTime;
import io.redtier.runtime.redis.flow.Transfer;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.CommandObject;

/**
 * Makes the round trips of one kind of calls to one node, and learns their durations and sizes. Thread-safe.
 *
 * @param large whether the calls have at least {@link CallSizes#LARGE_CALL} bytes
 * @param bySlot whether only calls of one slot may be merged
 */
record Sender(
        NodeConnections connections,
        Traffic traffic,
        boolean large,
        Duration timeout,
        boolean bySlot,
        CallSizes sizes,
        RoundTripTime roundTrip) {
    /** Sends a command over a dedicated connection. */
    <T> T sendAlone(CommandObject<T> command, long bytes) {
        if (large) {
            QueuedCall call = new QueuedCall(command, bytes);
            send(List.of(call));
            return command.getBuilder().build(call.result());
        }
        try (BorrowedConnection borrowed = connections.borrow(traffic, false, 1)) {
            long started = System.nanoTime();
            T reply = borrowed.execute(command);
            roundTrip.record(started, System.nanoTime());
            sizes.record(command, bytes, reply);
            return reply;
        }
    }

    /** Gives each call its reply or its error, and returns false if the connection has failed. */
    boolean send(List<QueuedCall> calls) {
        Batch batch = new Batch(calls, bySlot);
        UnexpectedBytes observer = new UnexpectedBytes(sizes, traffic == Traffic.READ && !large);
        try {
            if (calls.size() > 1) {
                PlatformThreads.run(() -> exchange(batch, observer));
            } else {
                exchange(batch, observer);
            }
        } catch (RuntimeException e) {
            batch.fail(e);
        }
        return !batch.hasFailed() || observer.isExceeded();
    }

    private void exchange(Batch batch, UnexpectedBytes observer) {
        try (BorrowedConnection borrowed = connections.borrow(traffic, large, batch.size())) {
            long started = System.nanoTime();
            batch.exchange(borrowed.connection(), batch.timeout(timeout), () -> {}, observer);
            if (!batch.hasFailed()) {
                roundTrip.record(started, System.nanoTime());
            } else if (observer.isExceeded()) {
                connections.discard(borrowed);
            }
        }
    }

    /** Returns how long a call may wait for its turn, in ns. Paused writes do not time out soon if they are awaited. */
    long maxWait() {
        return traffic == Traffic.AWAITED ? timeout.toNanos() / 2 : Transfer.MAX_TIMEOUTS * timeout.toNanos();
    }
}
