package io.redtier.runtime;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A queue of jobs that all processes of its policy share. The policy is looked up at each call. Thread-safe.
 *
 * <p>A job runs at least once, and again if its worker dies, so handlers must be idempotent. The order of jobs is not
 * guaranteed. Redis replicates asynchronously, so a crash of the primary can lose the latest jobs.
 *
 * <p>Methods throw {@link RedisUnavailableException} while Redis is unavailable, and {@link UnknownPolicyException} if
 * no policy declares this queue.
 *
 * @param <T> the type of the payloads, which are stored as JSON of at most 1 MiB
 */
public interface Queue<T> {
    /** Adds a job that is due immediately. See {@link #addAll} for the exceptions. */
    Added add(T payload);

    /** Adds a job with an optional ID and delay. See {@link #addAll} for the exceptions. */
    Added add(NewJob<? extends T> job);

    /**
     * Adds jobs, 1000 per round trip. All jobs are validated before the first is sent.
     *
     * @return the result for each job, in the same order
     * @throws IllegalArgumentException if a payload is null or too large, cannot be written as JSON or would lose data
     *     as JSON, or if an ID is too long. No job was added
     * @throws RedisUnavailableException if Redis did not reply. Some jobs may have been added, and a second call with
     *     the same IDs does not add those again
     */
    List<Added> addAll(Collection<? extends NewJob<? extends T>> jobs);

    /**
     * Starts running jobs in this process until the result is closed. The policy's {@code workers} sets how many jobs
     * run concurrently.
     *
     * @param handler runs one job; must be thread-safe
     */
    Workers work(JobHandler<? super T> handler);

    /** Returns the state of a job, or empty if the job is unknown or completed more than {@code keepCompleted} ago. */
    Optional<JobInfo<T>> job(String id);

    /**
     * Deletes a job that is waiting or delayed, also between two attempts. Its ID is then free again.
     *
     * @return false if the job is unknown, running, completed or a dead letter
     */
    default boolean cancel(String id) {
        throw new UnsupportedOperationException(getClass().getName() + " does not cancel jobs");
    }

    /**
     * Returns dead letters, the newest first.
     *
     * @param skip the number of newest dead letters to leave out
     * @param count the maximum number to return, from 1 to 1000
     */
    List<JobInfo<T>> dead(int skip, int count);

    /** Retries a dead letter, starting with its first attempt. Returns false if the job is not a dead letter. */
    boolean requeue(String id);

    /** Deletes a dead letter. Returns false if the job is not a dead letter. */
    boolean discard(String id);

    /** Returns the number of jobs in each state. */
    QueueStats stats();

    /**
     * Subscribes to the job events of all processes until the result is closed. Events are lost while the connection is
     * down.
     *
     * @param listener is called on a thread of the subscription, for one event at a time
     */
    Listening onEvent(Consumer<JobEvent> listener);

    /**
     * Subscribes like {@link #onEvent(Consumer)}, and reports when events begin to arrive.
     *
     * @param subscribed is called when the subscription starts, and again after each lost connection
     */
    default Listening onEvent(Consumer<JobEvent> listener, Runnable subscribed) {
        throw new UnsupportedOperationException(getClass().getName() + " does not report subscriptions");
    }

    /**
     * The result of adding a job.
     *
     * @param id the ID of the job
     * @param isNew false if a job with this ID already existed, which stays unchanged
     */
    record Added(String id, boolean isNew) {}
}
