package io.redtier.sidecar.memory;

import io.redtier.runtime.cache.near.NearCacheBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that connections, requests, bodies, jobs and near caches share. Each of them counts with its size in the heap or
 * outside it, whichever is larger. Near caches get only what the others leave. Thread-safe.
 */
public final class MemoryBudget {
    /** The most that a read may decompress before it has reserved memory. */
    public static final int UNRESERVED_VALUE_BYTES = 128 << 10;

    /** The heap of a sidecar without load. */
    private static final long IDLE_HEAP = 12 << 20;

    /** How full the budget may be for new work. Work that was accepted can therefore finish. */
    public enum Priority {
        /** Stalled connections, waiting uploads and further jobs. */
        BACKLOG(13),
        CONNECTION(14),
        REQUEST(15),
        /** Bodies of accepted requests, and the app's calls of the local API. */
        ACCEPTED(16);

        private final int sixteenths;

        Priority(int sixteenths) {
            this.sixteenths = sixteenths;
        }
    }

    private final long total;
    private final AtomicLong used = new AtomicLong();
    private volatile NearCacheBudget nearCaches = new NearCacheBudget();

    public MemoryBudget(long total) {
        this.total = total;
    }

    /** Returns a budget that always has room. */
    public static MemoryBudget unlimited() {
        return new MemoryBudget(Long.MAX_VALUE / 2);
    }

    /**
     * Returns the size of the budget for a heap. The rest is for garbage, and for bounded tables such as verified tokens and
     * pending invalidations.
     */
    public static long sizeFor(long heap) {
        return Math.max(heap / 4, (heap - IDLE_HEAP) / 4 * 3);
    }

    /** Makes the near caches evict values when other work needs their memory. */
    public void shareWith(NearCacheBudget caches) {
        caches.yieldTo(() -> free(Priority.ACCEPTED));
        nearCaches = caches;
    }

    /**
     * Returns the most that requests may take after their clients have left. An eighth of the budget leaves the rest to
     * clients that still wait.
     */
    public long shareOfAbandonedRequests() {
        return total / 8;
    }

    /** Returns the most that copies of request bodies may take, which are kept in case the app refuses a request. */
    public long shareOfKeptBodies() {
        return total / 8;
    }

    /** Returns the most that running jobs may take. Beside a proxy, they leave room for uploads. */
    public long shareOfJobs(boolean hasProxy) {
        return hasProxy ? total / 2 : total;
    }

    /** Returns the largest value after decompression. Its two copies leave a quarter of the budget for other work. */
    public int largestValue() {
        return (int) Math.min(1 << 30, total / 8 * 3);
    }

    /** Returns the reserved bytes, without the near caches. */
    public long used() {
        return used.get();
    }

    /** Returns the size of the near caches. */
    public long cached() {
        return nearCaches.bytes();
    }

    /** Returns how many bytes work of this priority may still reserve; negative if the budget is fuller than that. */
    public long free(Priority priority) {
        return total / 16 * priority.sixteenths - used.get();
    }

    /** Reserves memory if there is room. Concurrent callers can exceed the budget by one reservation each. */
    public boolean tryReserve(long bytes, Priority priority) {
        if (bytes > 0 && bytes > free(priority)) {
            return false;
        }
        reserve(bytes);
        return true;
    }

    /** Counts memory that is already in use, even without room. A negative number releases memory. */
    public void reserve(long bytes) {
        NearCacheBudget caches = nearCaches;
        if (used.addAndGet(bytes) + caches.bytes() > total) {
            caches.enforce();
        }
    }

    public void release(long bytes) {
        used.addAndGet(-bytes);
    }
}
