package io.redtier.runtime.queue;

import io.redtier.runtime.Job;
import java.util.concurrent.CompletableFuture;

/** Runs jobs without holding a thread. A job that is lost continues, because aborting it would not stop the other process. */
public interface AsyncJobHandler<T> {
    /**
     * Starts a job, without blocking.
     *
     * @return completes with the job, or with the exception that a blocking handler would throw. When the workers stop, or
     *     at the queue's {@code timeout}, the library completes it exceptionally, and the handler must then abort the job
     */
    CompletableFuture<Void> start(Job<? extends T> job);
}
