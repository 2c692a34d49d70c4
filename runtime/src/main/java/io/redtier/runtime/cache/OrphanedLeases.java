package io.redtier.runtime.cache;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Releases the leases that failed calls may have left in Redis. Otherwise the readers of such a key would wait, and could store
 * nothing, until its lease expires. Thread-safe; to be closed.
 */
final class OrphanedLeases implements AutoCloseable {
    /** Beyond this memory, leases are left to expire. */
    private static final int MAX_BYTES =
            (int) Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 64);

    private static final int BYTES_WITHOUT_KEY = 400;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long RETRY_FOR_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** After a stall, Redis can grant a request that has timed out after the first release, but not after the second. */
    private static final int CONFIRMATIONS = 2;

    /** Separate from the threads of locks, whose renewals must not wait for these calls. */
    private final ScheduledExecutorService executor = Time.system().scheduler("redtier-cache-release", 2);

    private final ScheduledCalls calls = new ScheduledCalls(Time.system(), executor);
    private final Semaphore freeBytes = new Semaphore(MAX_BYTES);

    /** In an outage, the request of every miss fails. Few of them were granted, so they get only half of the memory. */
    boolean hasRoomForUnconfirmed() {
        return freeBytes.availablePermits() > MAX_BYTES / 2;
    }

    /** @param release must have no effect unless its owner holds the lease */
    void add(RedisConnection redis, ScriptCall release) {
        int bytes = BYTES_WITHOUT_KEY + 4 * release.keys().get(0).length();
        if (freeBytes.tryAcquire(bytes)) {
            calls.add(redis, PAUSE_NANOS, new Release(release, bytes));
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    private final class Release extends ScheduledCalls.Task {
        private final ScriptCall call;
        private final int bytes;
        private final long addedAt = System.nanoTime();
        private int confirmations;

        Release(ScriptCall call, int bytes) {
            this.call = call;
            this.bytes = bytes;
        }

        @Override
        protected ScriptCall call() {
            return call;
        }

        @Override
        protected long onReply(Object reply) {
            boolean done = reply instanceof RedisUnavailableException
                    ? System.nanoTime() - addedAt >= RETRY_FOR_NANOS
                    : ++confirmations == CONFIRMATIONS;
            if (!done) {
                return PAUSE_NANOS;
            }
            freeBytes.release(bytes);
            return -1;
        }
    }
}
