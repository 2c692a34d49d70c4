package io.redtier.runtime.queue;

import java.time.Duration;

/** What the {@link io.redtier.runtime.Job} of a handler tells the library and the sidecar in addition. */
public interface RunningJob {
    /** Returns the context in which the job was added. */
    JobTrace trace();

    /** Returns the timeout with which the job was claimed. */
    Duration visibilityTimeout();
}
