package io.redtier.runtime.lock;

import io.redtier.runtime.redis.AsyncCalls;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Further control of a {@link io.redtier.runtime.LockHandle}, for the local API and for transactions. Thread-safe. */
public interface ManualLease {
    /** Returns for how long the lock is certainly held without a further renewal; zero if it is lost. */
    Duration remaining();

    /**
     * Restarts the lease in Redis, and waits for the reply. A lock that moves to another location is renewed only in the
     * background.
     *
     * @throws io.redtier.runtime.RedisUnavailableException if Redis did not confirm the renewal
     */
    void renew();

    /** Releases the lock, and waits for Redis. If Redis is unavailable, the release is retried in the background. */
    void release();

    /** Starts the release without blocking. The result completes when Redis has answered, or the call has failed. */
    CompletableFuture<?> releaseSoon(AsyncCalls calls);
}
