package io.redtier.runtime.queue;

/** What the {@link io.redtier.runtime.Job} of a handler tells the library and the sidecar in addition. */
public interface RunningJob {
    /** Returns the context in which the job was added. */
    JobTrace trace();

    /** Restarts the queue's {@code timeout}, without a call to Redis. */
    void restartTimeout();
}
