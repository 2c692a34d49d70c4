package io.redtier.runtime;

import io.redtier.runtime.mask.Masks;

/** Thrown when a worker gave no sign of life within the visibility timeout and another one has its job. */
public final class JobLostException extends RuntimeException {
    /**
     * @param queue name of the queue
     * @param id    of the job
     */
    public JobLostException(String queue, String id) {
        super("this worker lost job \"" + Masks.jobId(id) + "\" of queue \"" + queue
                + "\" because it sent no heartbeat within visibilityTimeout; call"
                + " progress or extend more often, or increase visibilityTimeout");
    }
}
