package io.redtier.sidecar.cache;

import io.redtier.runtime.cache.format.UnpackLimit;
import io.redtier.runtime.cache.handle.PolicySteps;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Bounds the memory of response bodies that are recorded, stored, read from Redis, or on their way to clients. What does not
 * fit is streamed past the cache. Thread-safe.
 */
public final class BodyMemoryBudget {
    /** There is no room for what was to be read. */
    public static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FullException(long bytes) {
            super("not enough buffer memory for " + bytes + " bytes");
        }
    }

    private final AtomicLong available;
    private final long total;
    private final MemoryBudget memory;
    private final Runnable onStalled;

    /** @param bytes in all */
    public BodyMemoryBudget(long bytes) {
        this(bytes, MemoryBudget.unlimited(), () -> {});
    }

    /**
     * Creates a share of the sidecar's budget.
     *
     * @param onStalled runs for each response that is aborted because its client does not read it
     */
    public BodyMemoryBudget(long bytes, MemoryBudget memory, Runnable onStalled) {
        this.total = bytes;
        this.memory = memory;
        this.onStalled = onStalled;
        this.available = new AtomicLong(bytes);
    }

    /** Whether there was room; to be released then. */
    public boolean tryReserve(long bytes) {
        if (available.addAndGet(-bytes) >= 0 && memory.tryReserve(bytes, Priority.ACCEPTED)) {
            return true;
        }
        available.addAndGet(bytes);
        return false;
    }

    /**
     * Runs a read of a cache, and reserves memory for each entry that it decompresses, until the read returns.
     *
     * @throws FullException if there is no room for such an entry
     */
    <T, R> R unpacking(PolicySteps<T> cache, Function<PolicySteps<T>, R> read) {
        AtomicLong reserved = new AtomicLong();
        try {
            return read.apply(cache.unpacking(bytes -> {
                if (!tryReserveDecoding(bytes)) {
                    // Enough to recognize most damaged entries, whose declared size means nothing.
                    return MemoryBudget.UNRESERVED_VALUE_BYTES;
                }
                reserved.addAndGet(bytes);
                return bytes;
            }));
        } catch (UnpackLimit.ExceededException e) {
            throw new FullException(e.bytes());
        } finally {
            release(reserved.get());
            memory.release(reserved.get());
        }
    }

    /** Reserves a body in this share, and in the sidecar's budget also the decompressed entry from which the body is copied. */
    private boolean tryReserveDecoding(long bytes) {
        if (!tryReserve(bytes)) {
            return false;
        }
        if (memory.tryReserve(bytes, Priority.ACCEPTED)) {
            return true;
        }
        release(bytes);
        return false;
    }

    /** Reserves even without room: for a body that is in memory already. */
    void reserve(long bytes) {
        memory.reserve(bytes);
        available.addAndGet(-bytes);
    }

    /**
     * Returns whether stalled clients have to give up their bodies, so that other hits find room: while more than half
     * of this share is used, or the sidecar's budget is nearly full.
     */
    boolean isScarce() {
        return available.get() < total / 2 || memory.free(Priority.BACKLOG) < 0;
    }

    void recordStalledClient() {
        onStalled.run();
    }

    public void release(long bytes) {
        memory.release(bytes);
        available.addAndGet(bytes);
    }
}
