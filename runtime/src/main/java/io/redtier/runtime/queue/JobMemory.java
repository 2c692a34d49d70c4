package io.redtier.runtime.queue;

/**
 * Bounds the payloads that the workers of a process hold, across queues. The size of a payload is known only after it has
 * arrived, so a call that fetches payloads first reserves their maximum. Thread-safe.
 */
public final class JobMemory {
    /** What a running job counts in addition to its payload. */
    static final int OVERHEAD = 4096;

    /** A budget that jobs share with other work. By default, it always has room. */
    public interface SharedBudget {
        /** Returns for how many further jobs of a size there is room. {@code idle} means that their queue runs no job. */
        default long room(long bytesPerJob, boolean idle) {
            return Long.MAX_VALUE;
        }

        /** Counts a change in the number of running jobs and in the bytes of payloads. */
        default void count(int jobs, long bytes) {}
    }

    private final long limit;
    private final SharedBudget shared;
    private long held;
    private long fetching;

    /** @param limit bytes of payloads. Up to one and a half times as many, and one reply, can be in memory */
    public JobMemory(long limit) {
        this(limit, new SharedBudget() {});
    }

    public JobMemory(long limit, SharedBudget shared) {
        this.limit = limit;
        this.shared = shared;
    }

    static JobMemory unlimited() {
        return new JobMemory(Long.MAX_VALUE / 2);
    }

    /**
     * Returns for how many further jobs of a size there is room.
     *
     * @param idle whether the queue runs no job. It then gets one above the limit, so that other queues do not starve it
     */
    synchronized long room(long bytesPerJob, boolean idle) {
        return Math.min(ownRoom(bytesPerJob, idle), shared.room(bytesPerJob, idle));
    }

    private long ownRoom(long bytesPerJob, boolean idle) {
        return held < limit ? Math.max(1, (limit - held) / bytesPerJob) : idle && held < ceiling() ? 1 : 0;
    }

    /** Reserves memory for the reply of a claim. */
    synchronized boolean tryClaim(long bytes, boolean idle) {
        boolean fits = room(bytes, idle) > 0 && held + fetching < ceiling();
        fetching += fits ? bytes : 0;
        // Unlike the payload of a running job, a reply is in memory only once.
        shared.count(0, fits ? bytes / 2 : 0);
        return fits;
    }

    private long ceiling() {
        return limit + limit / 2;
    }

    /** Ends a reservation. */
    synchronized void fetched(long bytes) {
        fetching -= bytes;
        shared.count(0, -bytes / 2);
    }

    /** Counts a job that starts, or with a negative number, a job that has ended. */
    synchronized void hold(long bytes) {
        held += bytes;
        shared.count(Long.signum(bytes), bytes);
    }
}
