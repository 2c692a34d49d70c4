package io.redtier.runtime.queue;

import io.redtier.runtime.Job;
import java.util.concurrent.CompletableFuture;

/** Runs jobs without holding a thread. The handler extends its jobs and applies their timeout, so silence does not stop it. */
public interface AsyncJobHandler<T> {
    /**
     * Starts a job, without blocking.
     *
     * @return completes with the job, or with the exception that a blocking handler would throw. When the workers stop, the
     *     library completes it with a {@link WorkerTerminatingException}, and the handler must then abort the job
     */
    CompletableFuture<Void> start(Job<? extends T> job);
}
