package io.redtier.runtime;

/**
 * Thrown by a {@link JobHandler} to return its job to the queue without using an attempt. The job is delivered again
 * immediately, so stop this process's {@link Workers} while it cannot run jobs.
 */
public final class JobReturnedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** @param reason why this process cannot run the job */
    public JobReturnedException(String reason) {
        super(reason);
    }
}
