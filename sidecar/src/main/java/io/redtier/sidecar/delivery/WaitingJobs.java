package io.redtier.sidecar.delivery;

import io.redtier.runtime.queue.RunningJob;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the jobs that may wait in the app from timing out while a job before them reports progress. An app that runs one job at
 * a time would still run a job whose delivery has timed out, and then again in each further attempt. Thread-safe.
 */
final class WaitingJobs {
    /** Of all queues, in the order of their delivery. */
    private final List<RunningJob> delivered = new ArrayList<>();
    /** Those that have reported no progress. */
    private final Set<RunningJob> silent = new HashSet<>();

    synchronized void add(RunningJob job) {
        delivered.add(job);
        silent.add(job);
    }

    synchronized void remove(RunningJob job) {
        delivered.remove(job);
        silent.remove(job);
    }

    synchronized void noteProgress(RunningJob job) {
        silent.remove(job);
        delivered.stream()
                .dropWhile(other -> !other.equals(job))
                .filter(silent::contains)
                .forEach(RunningJob::restartTimeout);
    }
}
