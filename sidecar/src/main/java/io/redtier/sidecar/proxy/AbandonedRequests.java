package io.redtier.sidecar.proxy;

import java.util.LinkedHashMap;
import java.util.Map;

/** Keeps the requests that outlive their clients within a share of the memory, by canceling the oldest. Thread-safe. */
final class AbandonedRequests {
    private final long share;

    /** The bytes of each request by its cancellation, the oldest first. */
    private final Map<Runnable, Long> waiting = new LinkedHashMap<>();

    private long used;

    AbandonedRequests(long share) {
        this.share = share;
    }

    /** @param cancel identifies the request, and must not block */
    synchronized void add(Runnable cancel, long bytes) {
        waiting.put(cancel, bytes);
        used += bytes;
        while (used > share) {
            Runnable oldest = waiting.keySet().iterator().next();
            remove(oldest);
            oldest.run();
        }
    }

    synchronized void remove(Runnable cancel) {
        Long bytes = waiting.remove(cancel);
        used -= bytes == null ? 0 : bytes;
    }
}
