package io.redtier.runtime.lock;

import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.mask.Masks;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.ScheduledCalls;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds a lock until it is released, and renews its lease. The lease ends at a deadline of this process' monotonic
 * clock, which each renewal moves.
 */
final class Lease implements LockHandle, ManualLease {
    private static final Logger LOG = LoggerFactory.getLogger(Lease.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private enum State {
        HELD,
        LOST,
        RELEASED
    }

    /** The lock that granted a lease. */
    interface Issuer {
        /** Hands the lock to a waiting thread of this process; false if it is to be released in Redis. */
        boolean pass(ProcessLock held);

        /** The location under the current policy document, if the lock has moved. */
        Optional<LockKey> newLocation(ProcessLock held);

        /** Releases it in Redis, now or once Redis answers; false if the owner may not have held it. */
        boolean release(LockKey lock, String owner);
    }

    /** Releases a lock in Redis, as {@link Issuer#release} does. */
    private interface Release {
        boolean release(LockKey lock, String owner);
    }

    private final Issuer issuer;
    private final long acquiredAt;
    private final LockMeters meters;
    private final Time time;
    private final ScheduledCalls maintenance;
    private final OrphanedLockOwners orphans;
    private final AppContext app;
    /** Changes are guarded by this. */
    private volatile ProcessLock held;

    private volatile State state = State.HELD;
    /** Guarded by this, like changes of the state. */
    private ScheduledCalls.Task renewal;

    private Future<?> expiryCheck;
    private Runnable callback;

    /** @param held the granted lock; its lease is renewed at every third of its time if the policy says so */
    Lease(ProcessLock held, Issuer issuer, Time time, LockServices services, LockMeters meters) {
        this.held = held;
        this.issuer = issuer;
        this.time = time;
        this.acquiredAt = time.nanoTime();
        this.maintenance = services.maintenance();
        this.orphans = services.orphans();
        this.app = services.app();
        this.meters = meters;
        held.lock().noteHeld(held.policy().lease());
        if (held.policy().renew()) {
            long first = held.confirmed() + third() - acquiredAt;
            start(new Renewal(held.lock()), first);
            held.previous().forEach(previous -> keepPrevious(previous, first));
        }
    }

    private long third() {
        return held.policy().lease().toNanos() / 3;
    }

    private synchronized void start(Renewal next, long after) {
        if (state == State.HELD) {
            renewal = next;
            maintenance.add(next.lock.redis(), after, next);
        }
    }

    private void keepPrevious(LockKey previous, long after) {
        maintenance.add(
                previous.redis(),
                after,
                new PreviousLocationRenewal(
                        previous, held.owner(), held.policy().lease(), time, () -> state == State.HELD));
    }

    /** Renews the lease in its current location. */
    private final class Renewal extends ScheduledCalls.Task {
        private final LockKey lock;
        private long startedAt;

        Renewal(LockKey lock) {
            this.lock = lock;
        }

        @Override
        protected ScriptCall call() {
            if (!checkHeld()) {
                return null;
            }
            startedAt = time.nanoTime();
            return lock.renewCall(held.owner(), held.policy().lease());
        }

        @Override
        protected long onReply(Object reply) {
            if (reply instanceof RedisUnavailableException e) {
                LOG.debug("the lease of {} could not be renewed yet: {}", maskedKey(), e.getMessage());
                expiryCheck();
                return checkHeld() ? Math.min(third(), RETRY_NANOS) : -1;
            }
            if (!isOne(reply)) {
                lose("another owner holds it in Redis");
                return -1;
            }
            if (state == State.LOST) {
                // It expired here while Redis still renewed it.
                orphans.add(lock, held.owner());
            }
            if (state != State.HELD) {
                return -1;
            }
            confirm(lock, startedAt);
            Optional<LockKey> newLocation = issuer.newLocation(held);
            if (newLocation.isPresent()) {
                maintenance.add(newLocation.get().redis(), 0, new Relocation(newLocation.get(), this));
                return -1;
            }
            return Math.max(0, startedAt + third() - time.nanoTime());
        }
    }

    /** Acquires the lock in the location of a newer policy document, and continues there. */
    private final class Relocation extends ScheduledCalls.Task {
        private final LockKey lock;
        private final Renewal currentRenewal;
        private long startedAt;

        Relocation(LockKey lock, Renewal currentRenewal) {
            this.lock = lock;
            this.currentRenewal = currentRenewal;
        }

        @Override
        protected ScriptCall call() {
            if (!checkHeld()) {
                return null;
            }
            startedAt = time.nanoTime();
            return lock.acquireCall(held.owner(), held.policy(), held.token(), orphans.of(lock));
        }

        @Override
        protected long onReply(Object reply) {
            if (reply instanceof RedisUnavailableException) {
                // The renewals in the current location try again.
                start(currentRenewal, 0);
            } else if (!LockKey.Answer.of(reply, 0).taken()) {
                lose("another process acquired it in its new location");
            } else {
                LockKey previous = held.lock();
                synchronized (Lease.this) {
                    held = held.moved(lock, startedAt);
                }
                if (state == State.HELD) {
                    keepPrevious(previous, third());
                    start(new Renewal(lock), third());
                } else {
                    // Checked last: a close before this may have released only the previous location.
                    orphans.add(lock, held.owner());
                }
            }
            return -1;
        }
    }

    private synchronized void confirm(LockKey lock, long sentAt) {
        if (held.lock().equals(lock) && sentAt - held.confirmed() > 0) {
            held = held.confirmed(sentAt);
        }
        lock.noteHeld(held.policy().lease());
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(state == State.HELD ? Math.max(0, held.deadline() - time.nanoTime()) : 0);
    }

    @Override
    public void renew() {
        ProcessLock before = held;
        if (!checkHeld()
                || !before.previous().isEmpty()
                || issuer.newLocation(before).isPresent()) {
            return;
        }
        long sentAt = time.nanoTime();
        ScriptCall call =
                before.lock().renewCall(before.owner(), before.policy().lease());
        if (!isOne(before.lock().redis().evalWithin(call, remaining()))) {
            lose("another owner holds it in Redis");
        } else if (state == State.LOST) {
            orphans.add(before.lock(), before.owner());
        } else {
            confirm(before.lock(), sentAt);
        }
    }

    /** Whether it is held; notifies the owner if it has just expired. */
    private boolean checkHeld() {
        if (state == State.HELD && !isHeld()) {
            lose(held.policy().renew() ? "it could not be renewed in time" : "its lease expired");
        }
        return state == State.HELD;
    }

    /** Schedules a check at the deadline: a renewal may hang until then. */
    private void expiryCheck() {
        synchronized (this) {
            if (expiryCheck == null && state == State.HELD) {
                expiryCheck = maintenance.after(held.deadline() - time.nanoTime(), this::checkExpiry);
            }
        }
    }

    private void checkExpiry() {
        synchronized (this) {
            expiryCheck = null;
        }
        checkHeld();
    }

    private String maskedKey() {
        return Masks.text(held.lock().key());
    }

    private void lose(String reason) {
        Runnable listener;
        synchronized (this) {
            if (state != State.HELD) {
                return;
            }
            state = State.LOST;
            listener = callback;
        }
        notifyOwner(listener);
        meters.count("lost");
        LOG.warn("the lock {} was lost: {}", maskedKey(), reason);
    }

    /** In its own thread: renewals must not wait for it. */
    private void notifyOwner(Runnable listener) {
        if (listener == null) {
            return;
        }
        try {
            DaemonThreads.create(() -> app.runIsolated(listener), "redtier-lock-lost")
                    .start();
        } catch (OutOfMemoryError e) {
            // No thread is available: delaying other renewals is better than losing this notification.
            app.runIsolated(listener);
        }
    }

    @Override
    public boolean isHeld() {
        return state == State.HELD && time.nanoTime() - held.deadline() < 0;
    }

    @Override
    public OptionalLong fencingToken() {
        long token = held.token();
        return token == 0 ? OptionalLong.empty() : OptionalLong.of(token);
    }

    @Override
    public void onLost(Runnable listener) {
        if (listener == null) {
            throw new IllegalArgumentException(
                    "the callback for a lost lock must not be null; pass a callback that stops the work");
        }
        boolean stillHeld;
        synchronized (this) {
            callback = listener;
            stillHeld = state == State.HELD;
            if (state == State.RELEASED) {
                return;
            }
        }
        if (!stillHeld) {
            notifyOwner(listener);
        } else if (!held.policy().renew()) {
            expiryCheck();
        }
    }

    @Override
    public void close() {
        release(issuer::release);
    }

    @Override
    public void release() {
        release(orphans::releaseEventually);
    }

    @Override
    public CompletableFuture<?> releaseSoon(AsyncCalls calls) {
        List<CompletableFuture<?>> replies = new ArrayList<>();
        release((lock, owner) -> {
            replies.add(orphans.releaseSoon(lock, owner, calls));
            return false;
        });
        return CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new));
    }

    private void release(Release inRedis) {
        synchronized (this) {
            if (state != State.HELD) {
                return;
            }
            state = State.RELEASED;
            if (renewal != null) {
                maintenance.remove(held.lock().redis(), renewal);
            }
            if (expiryCheck != null) {
                expiryCheck.cancel(false);
            }
        }
        long now = time.nanoTime();
        meters.held(now - acquiredAt);
        ProcessLock last = held;
        if (last.isPassable(now) && issuer.pass(last.passed())) {
            return;
        }
        last.previous().forEach(previous -> inRedis.release(previous, last.owner()));
        if (!inRedis.release(last.lock(), last.owner()) && now - last.deadline() > 0) {
            LOG.warn("the lock {} expired before it was released; its lease may be too short", maskedKey());
        }
    }
}
