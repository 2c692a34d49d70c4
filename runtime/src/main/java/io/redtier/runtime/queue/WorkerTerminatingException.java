package io.redtier.runtime.queue;

/** Thrown by the sidecar for a job that fails while its pod terminates. The job uses no attempt, a limited number of times. */
public final class WorkerTerminatingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public WorkerTerminatingException(String reason) {
        super(reason, null, false, false);
    }
}
