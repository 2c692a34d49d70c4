package io.redtier.sidecar.proxy;

import io.redtier.sidecar.http.UnreadableResponseException;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.concurrent.Semaphore;

/** Bounds the memory of large response headers. All event loops share it. Thread-safe. */
final class LargeHeadBudget {

    /** Headers up to this size need no reservation. */
    static final int FREE_BYTES = 64 * 1024;

    /** Large headers share a twelfth of the heap, because decoding, parsing and storing make several copies. */
    private static final int HEAP_SHARE = 12;
    /** A waiting response holds up to twice {@link #FREE_BYTES} in network buffers. */
    private static final int HEAP_PER_WAITING = 300 * 1024;

    private static final long COPIES = 2;

    private final MemoryBudget memory;
    private final Semaphore bytes;
    private final Semaphore waiting;

    /** @param heap the maximum size of the heap, in bytes */
    LargeHeadBudget(long heap, MemoryBudget memory) {
        this.memory = memory;
        long share = Math.max(heap / HEAP_SHARE, 2L * UnreadableResponseException.MAX_HEADER_BYTES);
        this.bytes = new Semaphore((int) Math.min(Integer.MAX_VALUE, share));
        this.waiting = new Semaphore((int) Math.min(Integer.MAX_VALUE, heap / HEAP_PER_WAITING));
    }

    boolean tryReserve(int size) {
        if (COPIES * size > memory.free(Priority.ACCEPTED) || !bytes.tryAcquire(size)) {
            return false;
        }
        memory.reserve(COPIES * size);
        return true;
    }

    void release(int size) {
        bytes.release(size);
        memory.release(COPIES * size);
    }

    /** Returns whether one more response may wait for a reservation. */
    boolean tryBeginWaiting() {
        if (FREE_BYTES > memory.free(Priority.REQUEST) || !waiting.tryAcquire()) {
            return false;
        }
        memory.reserve(FREE_BYTES);
        return true;
    }

    void endWaiting() {
        waiting.release();
        memory.release(FREE_BYTES);
    }
}
