package io.redtier.runtime;

/** Runs the jobs of a queue. */
@FunctionalInterface
public interface JobHandler<T> {
    /**
     * Runs one job. Returning completes the job. An exception fails the attempt: the job is retried after the policy's
     * {@code backoff}, and becomes a dead letter after {@code maxAttempts}. The thread is interrupted if the job reports no
     * progress for the queue's {@code timeout}, if the library's heartbeat does not reach Redis for {@code
     * visibilityTimeout}, or if the workers are closed.
     *
     * @throws RetryLaterException to delay the job without using an attempt
     * @throws DoNotRetryException to make the job a dead letter immediately
     * @throws Exception           to fail the attempt
     */
    void handle(Job<? extends T> job) throws Exception;
}
