package io.redtier.sidecar.proxy;

import io.redtier.sidecar.memory.MemoryBudget;

/**
 * How much concurrent work fits into the sidecar's memory. Immutable.
 *
 * @param connections open client connections
 * @param requests requests in flight
 * @param stalled connections whose peer does not read what is buffered for it
 * @param uploads request bodies that wait for the app to read them
 * @param bytes the size of the {@link MemoryBudget}, which bounds all of them together
 */
public record LoadLimits(int connections, int requests, int stalled, int uploads, long bytes) {

    // Measured costs, with a margin for everything else that shares the heap or the buffer pool.
    private static final long HEAP_PER_CONNECTION = 12 * 1024;
    private static final long HEAP_PER_REQUEST = 30 * 1024;
    private static final long HEAP_PER_UPLOAD = 400 * 1024;
    private static final long BUFFERS_PER_STALLED = 192 * 1024;

    /** Creates limits on the counts alone. */
    public LoadLimits(int connections, int requests, int stalled, int uploads) {
        this(connections, requests, stalled, uploads, Long.MAX_VALUE / 2);
    }

    /** Returns the limits for these maximum sizes of the heap and of direct memory, in bytes. */
    public static LoadLimits of(long heap, long direct) {
        return new LoadLimits(
                count(heap, HEAP_PER_CONNECTION),
                count(heap, HEAP_PER_REQUEST),
                count(direct, BUFFERS_PER_STALLED),
                count(heap, HEAP_PER_UPLOAD),
                MemoryBudget.sizeFor(heap));
    }

    private static int count(long bytes, long each) {
        return (int) Math.min(Integer.MAX_VALUE, bytes / each);
    }
}
