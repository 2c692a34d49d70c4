package io.redtier.runtime;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A limit with the algorithm {@code Concurrency}, used as a semaphore: each subject has {@code rate.limit} permits across
 * all instances. The permits of a process that dies expire with their lease. While Redis is unavailable, the limit's
 * {@code onRedisFailure} decides. In Shadow mode, every attempt succeeds. Thread-safe.
 *
 * <p>All methods throw {@link UnknownPolicyException} if the policy document has no such limit, and {@link
 * IllegalArgumentException} if the subject is empty or the limit has another algorithm.
 */
public interface DistributedSemaphore {
    /** Takes a permit if one is free. */
    Optional<Permit> tryAcquire(String subject);

    /** Takes a permit, and waits up to {@code timeout} for one. Waiting callers are not served in order. */
    Optional<Permit> tryAcquire(String subject, Duration timeout) throws InterruptedException;

    /** Takes a permit if one is free, without blocking. Exceptions are in the stage. */
    CompletionStage<Optional<Permit>> tryAcquireAsync(String subject);

    /** Returns how many permits of the subject are free. */
    long availablePermits(String subject);

    /** Returns the same semaphore with the number of permits of a plan. See {@link RateLimiter#forPlan}. */
    DistributedSemaphore forPlan(String plan);
}
