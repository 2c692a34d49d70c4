package io.redtier.runtime.lock;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Releases locks whose owner is unknown to this process: the reply to an acquire or a release was lost. They are
 * released as soon as Redis answers; until then a caller of this process may take them over. Thread-safe.
 */
final class OrphanedLockOwners {
    private static final Logger LOG = LoggerFactory.getLogger(OrphanedLockOwners.class);
    /** Beyond this number, locks are left to expire. */
    private static final int MAX_OWNERS = 10_000;

    private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(4);
    /**
     * Reached after about ten minutes. A Redis that is unreachable for so long, such as one that the document no longer
     * names, may be gone for good.
     */
    private static final int MAX_FAILURES = 150;

    private final ScheduledCalls maintenance;
    private final Map<LockKey, List<String>> owners = new HashMap<>();
    private int count;

    OrphanedLockOwners(ScheduledCalls maintenance) {
        this.maintenance = maintenance;
    }

    synchronized void add(LockKey lock, String owner) {
        if (note(lock, owner)) {
            maintenance.add(lock.redis(), FIRST_PAUSE_NANOS, new DelayedRelease(lock, owner));
        }
    }

    private synchronized boolean note(LockKey lock, String owner) {
        if (count == MAX_OWNERS || maintenance.isClosed()) {
            return false;
        }
        count++;
        owners.computeIfAbsent(lock, key -> new ArrayList<>()).add(owner);
        return true;
    }

    /** Releases a lock without waiting. Until Redis has done it, a caller of this process may take it over. */
    CompletableFuture<?> releaseSoon(LockKey lock, String owner, AsyncCalls calls) {
        boolean noted = note(lock, owner);
        return calls.eval(lock.redis(), lock.releaseCall(owner), Repeat.PATIENT).handle((reply, failure) -> {
            if (noted) {
                remove(lock, owner);
            }
            if (failure != null) {
                add(lock, owner);
            }
            return null;
        });
    }

    /** Releases a lock now, or in the background once Redis answers; false if the owner did not hold it. */
    boolean releaseEventually(LockKey lock, String owner) {
        try {
            return lock.release(owner);
        } catch (RedisUnavailableException e) {
            LOG.warn(
                    "the lock {} will be released when Redis is available again: {}",
                    Masks.text(lock.key()),
                    e.getMessage());
            add(lock, owner);
            return true;
        }
    }

    synchronized List<String> of(LockKey lock) {
        return count == 0 ? List.of() : List.copyOf(owners.getOrDefault(lock, List.of()));
    }

    private synchronized void remove(LockKey lock, String owner) {
        List<String> all = owners.get(lock);
        if (all != null && all.remove(owner)) {
            count--;
            if (all.isEmpty()) {
                owners.remove(lock);
            }
        }
    }

    /** Repeats a release until Redis has confirmed it. */
    final class DelayedRelease extends ScheduledCalls.Task {
        private final LockKey lock;
        private final String owner;
        private long pause = FIRST_PAUSE_NANOS;
        private boolean confirmed;
        private int failures;

        DelayedRelease(LockKey lock, String owner) {
            this.lock = lock;
            this.owner = owner;
        }

        @Override
        protected ScriptCall call() {
            return lock.releaseCall(owner);
        }

        @Override
        protected long onReply(Object reply) {
            if (reply instanceof RedisUnavailableException) {
                failures++;
            } else if (!confirmed) {
                confirmed = true;
                pause = FIRST_PAUSE_NANOS;
            }
            pause = 2 * pause;
            if (pause <= MAX_PAUSE_NANOS) {
                return pause;
            }
            if (confirmed || failures >= MAX_FAILURES) {
                // By now a paused server has processed what it had still to read.
                remove(lock, owner);
                return -1;
            }
            pause = MAX_PAUSE_NANOS;
            return pause;
        }
    }
}
