package io.redtier.sidecar.api;

import java.time.Duration;

/**
 * How much work of the local API fits into the sidecar's memory. Immutable.
 *
 * @param connections open connections, and calls in progress
 * @param locks       locks that are held or awaited
 * @param misses      cache reads that wait for another caller's load
 * @param leases      cache leases that are open
 * @param streams     streams of job events
 * @param uploads     request bodies that wait for memory
 * @param bodyBytes   memory for request bodies, and the same again for large responses; also the largest value
 * @param transfer    how long a caller may take to send a body, or to read a large response or the next event
 */
public record ApiLimits(
        int connections,
        int locks,
        int misses,
        int leases,
        int streams,
        int uploads,
        int bodyBytes,
        Duration transfer) {

    /** For the image's heap of 64 MiB. */
    public static final ApiLimits DEFAULT =
            new ApiLimits(2500, 1000, 1500, 2000, 16, 64, 4 << 20, Duration.ofSeconds(10));

    /** Returns the limits for a heap. The counts grow with the heap, and the largest value stays the same. */
    public static ApiLimits of(long heap) {
        double scale = Math.max(1, Math.min(1000, heap / (double) (64 << 20)));
        return new ApiLimits(
                (int) (scale * DEFAULT.connections),
                (int) (scale * DEFAULT.locks),
                (int) (scale * DEFAULT.misses),
                (int) (scale * DEFAULT.leases),
                (int) (scale * DEFAULT.streams),
                (int) (scale * DEFAULT.uploads),
                DEFAULT.bodyBytes,
                DEFAULT.transfer);
    }
}
