package io.redtier.runtime.lock;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.Lock;
import io.redtier.runtime.LockExplanation;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Time;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.policy.PolicyStore;
import io.redtier.runtime.redis.KeyLength;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Takes a distributed lock: one key with a random owner and a lease. A release hands the lock to a waiting thread of
 * the same process, some times in a row ("Lock Cohorting", Dice, Marathe and Shavit, 2012), or frees it in Redis,
 * which wakes other processes.
 */
public final class LeaseLock implements Lock, Lease.Issuer {
    /** Longest pause between two attempts: the message of a release can be lost, and an owner can die. */
    private static final long MAX_PAUSE_MILLIS = 1000;

    private final String name;
    private final PolicyStore policies;
    private final Time time;
    private final LockServices services;
    private final PubSubNotifier notifier;
    private final LockMeters meters;
    private final LockAcquisition acquisition;

    /**
     * @param name     the lock's name in the document
     * @param policies gives the current policy at each call
     * @param time     clock of the leases; waits use the system's
     * @param services shared by all locks
     * @param notifier  delivers releases
     * @param meters   counts calls
     */
    public LeaseLock(
            String name,
            PolicyStore policies,
            Time time,
            LockServices services,
            PubSubNotifier notifier,
            MeterRegistry meters) {
        this.name = name;
        this.policies = policies;
        this.time = time;
        this.services = services;
        this.notifier = notifier;
        this.meters = new LockMeters(meters, name);
        this.acquisition =
                new LockAcquisition(name, policies.previousLockLocations(), time, services.orphans(), this.meters);
    }

    @Override
    public Optional<LockHandle> tryAcquire(String key) {
        LockAcquisition.Attempt attempt = attempt(location(key), key);
        if (attempt.held() == null) {
            meters.count("contended");
            return Optional.empty();
        }
        return Optional.of(lease(attempt.held()));
    }

    @Override
    public LockHandle acquire(String key) {
        long started = System.nanoTime();
        Location location = location(key);
        boolean waits = !location.policy().maxWait().isZero();
        // Threads of this process that already wait go first.
        ProcessLock held = waits
                        && notifier.isAwaited(
                                location.lock().topic(), location.lock().key())
                ? null
                : attempt(location, key).held();
        Lease lease = held == null ? null : lease(held);
        if (lease == null && waits) {
            PubSubNotifier.Wait wait =
                    notifier.await(location.lock().topic(), location.lock().key());
            try {
                lease = awaitLock(key, started, wait);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                wait.close();
                if (lease == null) {
                    // Handed over too late; void if Redis granted the lock meanwhile.
                    handedOver(wait).ifPresent(Lease::close);
                }
            }
        }
        if (lease == null) {
            meters.count("contended");
            throw new LockNotAcquiredException(name, key);
        }
        meters.waited(System.nanoTime() - started);
        return lease;
    }

    /** Waits until another thread hands the lock over or Redis grants it; null after {@code maxWait}. */
    private Lease awaitLock(String key, long started, PubSubNotifier.Wait wait) throws InterruptedException {
        // Only the first waiting thread asks Redis at once; the others are woken by a release.
        long pause = wait.isFirst() ? 0 : MAX_PAUSE_MILLIS;
        AttemptPacing pacing = new AttemptPacing();
        while (true) {
            Location location = location(key);
            Duration left = location.policy().maxWait().minusNanos(System.nanoTime() - started);
            if (pause > 0) {
                // With jitter, so that not all ask at once.
                Duration most =
                        Duration.ofMillis(pause + ThreadLocalRandom.current().nextLong(MAX_PAUSE_MILLIS / 20));
                try {
                    wait.forUpTo(left.compareTo(most) < 0 ? left : most);
                } catch (InterruptedException e) {
                    // Passes on a release that this caller has postponed.
                    wait.wake();
                    throw e;
                }
            }
            Optional<Lease> handedOver = handedOver(wait);
            if (handedOver.isPresent()) {
                return handedOver.get();
            }
            pause = pacing.delayMillis(System.nanoTime(), left);
            if (pause > 0) {
                continue;
            }
            LockAcquisition.Attempt attempt = attempt(location, key);
            if (attempt.held() != null) {
                return lease(attempt.held());
            }
            if (System.nanoTime() - started >= location.policy().maxWait().toNanos()) {
                return null;
            }
            pacing.failed(System.nanoTime());
            // No later than the current lease ends. A key without ttl was not written by this library.
            pause = attempt.leaseLeftMillis() < 0
                    ? MAX_PAUSE_MILLIS
                    : Math.min(attempt.leaseLeftMillis() + 1, MAX_PAUSE_MILLIS);
        }
    }

    private Optional<Lease> handedOver(PubSubNotifier.Wait wait) {
        return handedOver(wait, this);
    }

    Optional<Lease> handedOver(PubSubNotifier.Wait wait, Lease.Issuer issuer) {
        // It may have expired while the caller was asking Redis.
        return Optional.ofNullable((ProcessLock) wait.handed())
                .filter(held -> held.deadline() - time.nanoTime() > 0)
                .map(held -> lease(held, issuer));
    }

    private Lease lease(ProcessLock held) {
        return lease(held, this);
    }

    Lease lease(ProcessLock held, Lease.Issuer issuer) {
        meters.acquired();
        return new Lease(held, issuer, time, services, meters);
    }

    /** Hands it to the thread that has waited longest; false if none waits or the policy has changed. */
    @Override
    public boolean pass(ProcessLock held) {
        ActivePolicy active = policies.current();
        PolicyDocument document = active.document();
        LockKey lock = held.lock();
        return !services.maintenance().isClosed()
                && held.policy().equals(document.locks().get(name))
                && active.redis(held.policy().cluster()) == lock.redis()
                && notifier.hand(lock.topic(), lock.key(), held);
    }

    @Override
    public Optional<LockKey> newLocation(ProcessLock held) {
        ActivePolicy active = policies.current();
        LockEntry policy = active.document().locks().get(name);
        LockKey lock = held.lock();
        if (policy == null
                || policy.keyPrefix().equals(held.policy().keyPrefix())
                        && active.redis(policy.cluster()) == lock.redis()) {
            return Optional.empty();
        }
        LockKey present = LockKey.of(active.redis(policy.cluster()), policy, name, held.subject());
        return present.isSameAs(lock) ? Optional.empty() : Optional.of(present);
    }

    @Override
    public boolean release(LockKey lock, String owner) {
        return services.orphans().releaseEventually(lock, owner);
    }

    /** A key of this lock under the current policy. */
    record Location(LockKey lock, LockEntry policy) {}

    Location location(String key) {
        KeyLength.check("lock", name, key);
        ActivePolicy active = policies.current();
        LockEntry policy = active.lock(name);
        return new Location(LockKey.of(active.redis(policy.cluster()), policy, name, key), policy);
    }

    @Override
    public LockExplanation explain(String key) {
        Location location = location(key);
        return location.lock().explain(name, key, location.policy());
    }

    private LockAcquisition.Attempt attempt(Location location, String key) {
        if (services.maintenance().isClosed()) {
            throw new IllegalStateException("this Redtier instance is closed, so no lock can be acquired");
        }
        return acquisition.attempt(location.lock(), location.policy(), key);
    }

    /** The same lock for callers that hold no thread while they wait. */
    public AsyncLock async(AsyncOperations operations) {
        return new AsyncLeaseLock(name, this, acquisition, notifier, services.orphans(), meters, operations);
    }
}
