package io.redtier.runtime.lock;

import io.redtier.runtime.LockNotReplicatedException;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.policy.PreviousLockLocations;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Tries once to acquire a lock in Redis. For a while after a policy document moved it to other keys or another Redis,
 * the previous location is asked first: processes with the older document may hold it there. Thread-safe.
 */
final class LockAcquisition {
    private final String name;
    private final PreviousLockLocations previousLocations;
    private final Time time;
    private final OrphanedLockOwners orphans;
    private final LockMeters meters;

    LockAcquisition(
            String name,
            PreviousLockLocations previousLocations,
            Time time,
            OrphanedLockOwners orphans,
            LockMeters meters) {
        this.name = name;
        this.previousLocations = previousLocations;
        this.time = time;
        this.orphans = orphans;
        this.meters = meters;
    }

    /**
     * The result of an attempt.
     *
     * @param held           the lock; null if another has it
     * @param leaseLeftMillis remaining lease of the current owner; below 0: no expiry
     */
    record Attempt(ProcessLock held, long leaseLeftMillis) {}

    /** Uses a new owner each time, so that the delayed release of one attempt cannot free the lock of the next. */
    Attempt attempt(LockKey lock, LockEntry policy, String key) {
        String owner = LockKey.newOwner();
        List<PreviousLockLocations.Location> locations = previousLocations.of(name);
        // Before the first location is asked: the lease ends with the earliest of them.
        long before = time.nanoTime();
        if (locations.isEmpty()) {
            return attempt(lock, List.of(), policy, key, owner, 0, before);
        }
        List<LockKey> taken = new ArrayList<>();
        Attempt attempt = null;
        try {
            long highest = 0;
            for (PreviousLockLocations.Location location : locations) {
                LockKey previous = LockKey.of(location.redis(), location.policy(), name, key);
                if (previous.isSameAs(lock)) {
                    continue;
                }
                try {
                    // With the lease with which it will be renewed.
                    LockKey.Answer answer =
                            acquire(previous, owner, location.policy().withLease(policy.lease()), 0);
                    location.answered();
                    if (!answer.taken()) {
                        return new Attempt(null, answer.number());
                    }
                    highest = Math.max(highest, answer.number());
                    taken.add(previous);
                } catch (RedisUnavailableException e) {
                    // The owner there is unknown until its lease must have expired.
                    long left = location.silent();
                    if (left > 0) {
                        return new Attempt(null, left);
                    }
                }
            }
            attempt = attempt(lock, taken, policy, key, owner, highest, before);
            return attempt;
        } finally {
            if (attempt == null || attempt.held() == null) {
                taken.forEach(previous -> orphans.releaseEventually(previous, owner));
            }
        }
    }

    private Attempt attempt(
            LockKey lock,
            List<LockKey> previous,
            LockEntry policy,
            String key,
            String owner,
            long above,
            long started) {
        return attempt(lock, previous, policy, key, owner, acquire(lock, owner, policy, above), started);
    }

    /**
     * As {@link #attempt(LockKey, LockEntry, String)} without holding a thread, but for locks that have just moved or
     * need replicas: these hold one of the callbacks'.
     */
    CompletableFuture<Attempt> attempt(LockKey lock, LockEntry policy, String key, AsyncOperations operations) {
        if (policy.minReplicasAcked() > 0 || !previousLocations.of(name).isEmpty()) {
            return CompletableFuture.supplyAsync(() -> attempt(lock, policy, key), operations.callbacks());
        }
        String owner = LockKey.newOwner();
        long started = time.nanoTime();
        return operations
                .calls()
                .eval(lock.redis(), lock.acquireCall(owner, policy, 0, orphans.of(lock)), Repeat.PATIENT)
                .whenComplete((reply, failure) -> {
                    if (failure != null) {
                        // Redis may have granted it nevertheless.
                        orphans.add(lock, owner);
                    }
                })
                .thenApply(reply -> attempt(lock, List.of(), policy, key, owner, LockKey.Answer.of(reply, 0), started));
    }

    /** Checks what Redis has answered. */
    private Attempt attempt(
            LockKey lock,
            List<LockKey> previous,
            LockEntry policy,
            String key,
            String owner,
            LockKey.Answer answer,
            long started) {
        if (!answer.taken()) {
            return new Attempt(null, answer.number());
        }
        if (answer.replicas() < policy.minReplicasAcked()) {
            orphans.releaseEventually(lock, owner);
            meters.count("not_replicated");
            throw new LockNotReplicatedException(name, key, answer.replicas(), policy.minReplicasAcked());
        }
        long before = started;
        if (time.nanoTime() - before > policy.lease().toNanos() / 2) {
            // Redis was unavailable for long, so it is unknown when it granted the lock.
            before = time.nanoTime();
            if (!renew(lock, previous, owner, policy)) {
                return new Attempt(null, 0);
            }
            if (time.nanoTime() - before >= policy.lease().toNanos()) {
                orphans.releaseEventually(lock, owner);
                throw new RedisUnavailableException(
                        policy.cluster(),
                        "the reply took longer than the lease of lock \"" + name + "\" (" + policy.lease()
                                + "); increase the lease",
                        null);
            }
        }
        return new Attempt(new ProcessLock(lock, previous, key, owner, policy, before, answer.number(), 0), 0);
    }

    private LockKey.Answer acquire(LockKey lock, String owner, LockEntry policy, long above) {
        try {
            return lock.acquire(owner, policy, above, orphans.of(lock));
        } catch (RuntimeException | Error e) {
            // Redis may have granted it nevertheless.
            orphans.add(lock, owner);
            throw e;
        }
    }

    /** Renews it in all locations; false if another owner may have it in one of them. */
    private boolean renew(LockKey lock, List<LockKey> previous, String owner, LockEntry policy) {
        try {
            if (!lock.renew(owner, policy.lease())) {
                return false;
            }
            for (LockKey location : previous) {
                if (!location.renew(owner, policy.lease())) {
                    orphans.releaseEventually(lock, owner);
                    return false;
                }
            }
            return true;
        } catch (RuntimeException | Error e) {
            orphans.add(lock, owner);
            throw e;
        }
    }
}
