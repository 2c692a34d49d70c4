package io.redtier.sidecar.delivery;

import io.redtier.runtime.queue.JobMemory;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import java.util.concurrent.atomic.AtomicLong;

/** Counts running jobs in the sidecar's memory budget, and keeps them within their share of it. Thread-safe. */
record JobBudget(MemoryBudget memory, AtomicLong freeInShare) implements JobMemory.SharedBudget {
    /** The connection of a job, and its thread. The thread counts twice, because it outlives the job. */
    private static final long BYTES_PER_JOB = 192 << 10;

    private static final long COPIES = 2;

    JobBudget(MemoryBudget memory, boolean hasProxy) {
        this(memory, new AtomicLong(memory.shareOfJobs(hasProxy)));
    }

    /** Clients of the proxy cannot stop a queue, because its first job has a higher priority. */
    @Override
    public long room(long bytesPerJob, boolean idle) {
        long jobs = Math.min(freeInShare.get(), memory.free(Priority.BACKLOG)) / (BYTES_PER_JOB + COPIES * bytesPerJob);
        return Math.max(jobs, idle && memory.free(Priority.ACCEPTED) > 0 ? 1 : 0);
    }

    @Override
    public void count(int jobs, long bytes) {
        long change = jobs * BYTES_PER_JOB + COPIES * bytes;
        freeInShare.addAndGet(-change);
        memory.reserve(change);
    }
}
