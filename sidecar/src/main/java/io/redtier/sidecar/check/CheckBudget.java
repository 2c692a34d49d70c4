package io.redtier.sidecar.check;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds the memory of checks that wait for Redis or in a LeakyBucket queue. Queues get only a share, so that full queues
 * do not affect other limits. Thread-safe.
 */
public final class CheckBudget {
    /** How many characters of URL and headers count as one more request. */
    private static final int CHARACTERS_PER_UNIT = 8 * 1024;
    /** The objects that hold a header, in bytes. */
    private static final int HEADER_OVERHEAD = 100;

    private final int maxWaiting;
    private final int maxQueued;
    private final Runnable onExhausted;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger queued = new AtomicInteger();

    /**
     * @param requests    the server's limit of requests in flight. The budget stays below it, because the server answers
     *                    503 at that limit, and a gateway that fails open then forwards the request
     * @param onExhausted runs for each check that does not fit
     */
    public CheckBudget(int requests, Runnable onExhausted) {
        this.maxWaiting = requests - requests / 8;
        this.maxQueued = requests / 2;
        this.onExhausted = onExhausted;
    }

    /** Returns how many requests of ordinary size fit into the memory that a request may need. */
    static int units(CheckedRequest request) {
        int size = request.target().length();
        for (Map.Entry<String, String> header : request.headers()) {
            size += HEADER_OVERHEAD
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return 1 + size / CHARACTERS_PER_UNIT;
    }

    /** Reserves memory until {@link #release}, and returns false if there is not enough. */
    boolean tryAcquire(int units) {
        return tryAdd(waiting, units, maxWaiting);
    }

    void release(int units) {
        waiting.addAndGet(-units);
    }

    /** Lets a check keep its memory in a queue until {@link #dequeue}, and returns false if the queues' share is used up. */
    boolean tryEnqueue(int units) {
        return tryAdd(queued, units, maxQueued);
    }

    void dequeue(int units) {
        queued.addAndGet(-units);
    }

    private boolean tryAdd(AtomicInteger used, int units, int max) {
        if (used.addAndGet(units) <= max) {
            return true;
        }
        used.addAndGet(-units);
        onExhausted.run();
        return false;
    }
}
