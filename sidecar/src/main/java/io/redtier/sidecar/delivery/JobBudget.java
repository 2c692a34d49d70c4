package io.redtier.sidecar.delivery;

import io.redtier.runtime.queue.JobMemory;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;

/** Counts running jobs in the sidecar's memory budget. Thread-safe. */
record JobBudget(MemoryBudget memory) implements JobMemory.SharedBudget {
    /** The connection of a job, and its thread. The thread counts twice, because it outlives the job. */
    private static final long BYTES_PER_JOB = 192 << 10;

    private static final long COPIES = 2;

    /** Clients of the proxy cannot stop a queue, because its first job has a higher priority. */
    @Override
    public long room(long bytesPerJob, boolean idle) {
        long jobs = memory.free(Priority.BACKLOG) / (BYTES_PER_JOB + COPIES * bytesPerJob);
        return Math.max(jobs, idle && memory.free(Priority.ACCEPTED) > 0 ? 1 : 0);
    }

    @Override
    public void count(int jobs, long bytes) {
        memory.reserve(jobs * BYTES_PER_JOB + COPIES * bytes);
    }
}
