package io.redtier.runtime.lock;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;

/** Takes a {@link LeaseLock} for callers that hold no thread while they wait; they queue up with those that do. */
final class AsyncLeaseLock implements AsyncLock, Lease.Issuer {
    private final String name;
    private final LeaseLock lock;
    private final LockAcquisition acquisition;
    private final PubSubNotifier notifier;
    private final OrphanedLockOwners orphans;
    private final LockMeters meters;
    private final AsyncOperations operations;

    AsyncLeaseLock(
            String name,
            LeaseLock lock,
            LockAcquisition acquisition,
            PubSubNotifier notifier,
            OrphanedLockOwners orphans,
            LockMeters meters,
            AsyncOperations operations) {
        this.name = name;
        this.lock = lock;
        this.acquisition = acquisition;
        this.notifier = notifier;
        this.orphans = orphans;
        this.meters = meters;
        this.operations = operations;
    }

    @Override
    public CompletionStage<Optional<LockHandle>> tryAcquire(String key) {
        return operations.run(
                () -> attempt(lock.location(key), key).thenApply(attempt -> {
                    if (attempt.held() == null) {
                        meters.count("contended");
                    }
                    return Optional.ofNullable(attempt.held()).map(this::lease);
                }),
                handle -> handle.ifPresent(LockHandle::close));
    }

    @Override
    public CompletionStage<LockHandle> acquire(String key) {
        AsyncAcquisition acquiring = new AsyncAcquisition(this, key);
        CompletableFuture<LockHandle> result = operations.run(acquiring::start, LockHandle::close);
        return result.isDone() ? result : acquiring.endWith(result);
    }

    String name() {
        return name;
    }

    LockMeters meters() {
        return meters;
    }

    AsyncOperations operations() {
        return operations;
    }

    LeaseLock.Location location(String key) {
        return lock.location(key);
    }

    CompletableFuture<LockAcquisition.Attempt> attempt(LeaseLock.Location location, String key) {
        return acquisition.attempt(location.lock(), location.policy(), key, operations);
    }

    boolean isAwaited(LockKey key) {
        return notifier.isAwaited(key.topic(), key.key());
    }

    PubSubNotifier.Wait await(LockKey key, Runnable onWake) {
        return notifier.await(key.topic(), key.key(), onWake);
    }

    /** Has all that wait for it ask Redis. */
    void wakeAll(LockKey key) {
        notifier.wakeAll(key.topic(), key.key());
    }

    Lease lease(ProcessLock held) {
        return lock.lease(held, this);
    }

    Optional<Lease> handedOver(PubSubNotifier.Wait wait) {
        return lock.handedOver(wait, this);
    }

    @Override
    public boolean pass(ProcessLock held) {
        return lock.pass(held);
    }

    @Override
    public Optional<LockKey> newLocation(ProcessLock held) {
        return lock.newLocation(held);
    }

    /** Does not wait: the handle may be closed by a thread that must not. */
    @Override
    public boolean release(LockKey key, String owner) {
        Future<?> unused = orphans.releaseSoon(key, owner, operations.calls());
        return false;
    }
}
