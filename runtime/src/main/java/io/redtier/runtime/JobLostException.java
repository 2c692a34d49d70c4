package io.redtier.runtime;

import io.redtier.runtime.mask.Masks;

/** Thrown when the attempt of a job has timed out, or another worker has the job. */
public final class JobLostException extends RuntimeException {
    /**
     * @param queue name of the queue
     * @param id    of the job
     */
    public JobLostException(String queue, String id) {
        super("this worker lost job \"" + Masks.jobId(id) + "\" of queue \"" + queue
                + "\", because the job reported no progress within the queue's timeout, or its heartbeat did not reach"
                + " Redis within visibilityTimeout; stop working on it");
    }
}
