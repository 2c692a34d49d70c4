package io.redtier.sidecar.proxy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Decides when accepted connections go to the event loops. They go in batches, which shrink while the event loops are slow and
 * connections keep arriving. Without this, event loops that lack CPU fall so far behind that they serve only clients that have
 * already left. A burst is served completely. Times are those of {@link System#nanoTime}. Not thread-safe.
 *
 * @param <C> a connection
 */
final class ConnectionQueue<C> {
    /** Bounds how long an overload has an effect after its end. The wait in the kernel's backlog adds to it. */
    private static final long MAX_WAIT = TimeUnit.SECONDS.toNanos(3);
    /** A queue that still grows after this time is an overload, not a burst. */
    private static final long MAX_BURST = TimeUnit.SECONDS.toNanos(5);
    /** With a longer wait, the newest connection goes first, because its client is the most likely to be still there. */
    private static final long ORDERED_WAIT = TimeUnit.SECONDS.toNanos(1);
    /** Several periods of a CPU quota. A request needs two or three passes of its event loop. */
    private static final long SLOW_BATCH = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int USUAL_BATCH = 32;
    private static final int MAX_BATCH = 256;

    private record Waiting<C>(C connection, long since) {}

    private final Deque<Waiting<C>> waiting = new ArrayDeque<>();
    private int batch = USUAL_BATCH;
    private int room = batch;
    private int arrivals;
    private long lastEmpty;
    private int longest;
    private boolean overloaded;

    void add(C connection, long now) {
        if (waiting.isEmpty()) {
            lastEmpty = now;
            longest = 0;
            overloaded = false;
        }
        waiting.add(new Waiting<>(connection, now));
        arrivals++;
        overloaded |= now - lastEmpty > MAX_BURST && waiting.size() > longest;
        longest = Math.max(longest, waiting.size());
    }

    /** Removes the next connection to serve. Returns null if none waits, or if the batch is full. */
    C next(long now) {
        if (waiting.isEmpty() || isBatchFull()) {
            return null;
        }
        room--;
        return (isBehind(now) ? waiting.removeLast() : waiting.removeFirst()).connection();
    }

    /** Whether connections arrive faster than the event loops take them. */
    boolean isBehind(long now) {
        return hasWaited(ORDERED_WAIT, now);
    }

    /** Removes the oldest connection, whose memory a newer one needs. A queue that is cut off counts as growing. */
    C displace() {
        C oldest = oldest();
        longest = waiting.size();
        return oldest;
    }

    boolean isOverloaded() {
        return overloaded && !waiting.isEmpty();
    }

    boolean isBatchFull() {
        return room == 0;
    }

    /** Starts the next batch. It is never empty, so that busy connections cannot keep all new ones out. */
    void batchServed(long nanos) {
        int wanted = Math.min(MAX_BATCH, Math.max(USUAL_BATCH, waiting.size()));
        boolean shrinks = nanos > SLOW_BATCH && (isOverloaded() || arrivals > batch);
        arrivals = 0;
        batch = shrinks ? Math.max(1, batch / 4) : Math.min(2 * batch, wanted);
        room = batch;
    }

    /** Removes a connection that has waited too long in an overload, or returns null. */
    C expired(long now) {
        return overloaded && hasWaited(MAX_WAIT, now) ? oldest() : null;
    }

    /** Removes the connection that has waited the longest, or returns null. */
    C oldest() {
        return waiting.isEmpty() ? null : waiting.removeFirst().connection();
    }

    private boolean hasWaited(long nanos, long now) {
        return !waiting.isEmpty() && now - waiting.getFirst().since() > nanos;
    }
}
