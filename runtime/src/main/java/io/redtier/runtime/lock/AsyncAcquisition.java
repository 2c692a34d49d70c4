package io.redtier.runtime.lock;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Waits for a lock without a thread: it goes on when it is woken, or after a while. Of those that wait for one key in
 * this process only the first asks Redis without having been woken, so that thousands can wait.
 */
final class AsyncAcquisition {
    /** Longest pause between two looks, as in {@link LeaseLock}. */
    private static final long MAX_PAUSE_MILLIS = 1000;

    private final AsyncLeaseLock lock;
    private final String key;
    private final long started = System.nanoTime();
    private final CompletableFuture<LockHandle> result = new CompletableFuture<>();
    /** Null until it has to wait. */
    private volatile PubSubNotifier.Wait wait;
    /** Guarded by this. */
    private Future<?> timer;

    private boolean busy;
    private boolean woken;

    /** Used only while {@link #busy}, like the following. */
    private final AttemptPacing pacing = new AttemptPacing();

    private volatile boolean postponed;

    AsyncAcquisition(AsyncLeaseLock lock, String key) {
        this.lock = lock;
        this.key = key;
    }

    /** To be called once. */
    CompletableFuture<LockHandle> start() {
        LeaseLock.Location location = lock.location(key);
        boolean waits = !location.policy().maxWait().isZero();
        if (waits && lock.isAwaited(location.lock())) {
            // Those that already wait go first.
            queueUp(location);
        } else {
            Future<?> unused = lock.attempt(location, key).whenComplete((attempt, failure) -> {
                if (failure != null || attempt.held() != null) {
                    end(attempt, failure);
                } else if (waits) {
                    queueUp(location);
                } else {
                    fail(new LockNotAcquiredException(lock.name(), key));
                }
            });
        }
        return result;
    }

    /** Stops waiting if the application, or the end of the {@link io.redtier.runtime.Redtier}, completes the future. */
    CompletableFuture<LockHandle> endWith(CompletableFuture<LockHandle> future) {
        Future<?> unused = future.whenComplete((handle, failure) -> {
            if (failure != null && result.cancel(false)) {
                if (postponed) {
                    // Passes the release on to the next caller.
                    wait.wake();
                }
                leave();
            }
        });
        return future;
    }

    private void queueUp(LeaseLock.Location location) {
        try {
            synchronized (this) {
                // Nothing happens before the wait is known.
                wait = lock.await(
                        location.lock(), () -> lock.operations().callbacks().execute(this::goOn));
            }
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        if (result.isDone()) {
            leave();
        } else if (wait.isFirst()) {
            // The lock may have been released before.
            wait.wake();
        } else {
            pause(location, MAX_PAUSE_MILLIS);
        }
    }

    /** Looks once more, or again after the look that is under way. */
    private void goOn() {
        synchronized (this) {
            woken = true;
            if (busy) {
                return;
            }
            busy = true;
        }
        look();
    }

    private void look() {
        synchronized (this) {
            woken = false;
        }
        if (result.isDone()) {
            return;
        }
        try {
            // First: the message that woke who has the lock then is not passed on to others.
            boolean asksByItself = !wait.wasWoken() && !postponed;
            Optional<Lease> handedOver = lock.handedOver(wait);
            if (handedOver.isPresent()) {
                succeed(handedOver.get());
                return;
            }
            LeaseLock.Location location = lock.location(key);
            if (asksByItself && !wait.isNext()) {
                goOnLater(location, MAX_PAUSE_MILLIS);
                return;
            }
            long delay = pacing.delayMillis(System.nanoTime(), left(location));
            postponed = delay > 0;
            if (postponed) {
                goOnLater(location, delay);
                return;
            }
            Future<?> unused = lock.attempt(location, key).whenComplete((attempt, failure) -> {
                if (failure != null && asksByItself) {
                    // Else they would learn it one after the other.
                    lock.wakeAll(location.lock());
                }
                if (failure != null || attempt.held() != null) {
                    end(attempt, failure);
                } else {
                    pacing.failed(System.nanoTime());
                    // No later than the current lease ends. A key without ttl was not written by this library.
                    long left = attempt.leaseLeftMillis();
                    goOnLater(location, left < 0 ? MAX_PAUSE_MILLIS : Math.min(left + 1, MAX_PAUSE_MILLIS));
                }
            });
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void goOnLater(LeaseLock.Location location, long pauseMillis) {
        if (left(location).isNegative()) {
            fail(new LockNotAcquiredException(lock.name(), key));
            return;
        }
        boolean again;
        synchronized (this) {
            again = woken;
            busy = again;
        }
        if (again) {
            look();
        } else {
            pause(location, pauseMillis);
        }
    }

    private Duration left(LeaseLock.Location location) {
        return location.policy().maxWait().minusNanos(System.nanoTime() - started);
    }

    private void pause(LeaseLock.Location location, long millis) {
        // With jitter, so that not all look at once.
        Duration most = Duration.ofMillis(millis + ThreadLocalRandom.current().nextLong(MAX_PAUSE_MILLIS / 20));
        Duration left = left(location);
        synchronized (this) {
            if (timer != null) {
                timer.cancel(false);
            }
            timer = lock.operations().after(left.compareTo(most) < 0 ? left : most, this::goOn);
        }
    }

    private void end(LockAcquisition.Attempt attempt, Throwable failure) {
        if (failure != null) {
            fail(AsyncOperations.cause(failure));
        } else {
            succeed(lock.lease(attempt.held()));
        }
    }

    private void succeed(Lease lease) {
        // First, so that nobody hands another lock to a caller that is served.
        leaveQueue();
        lock.meters().waited(System.nanoTime() - started);
        if (!result.complete(lease)) {
            // Nobody waits any more.
            lease.close();
        }
    }

    private void fail(Throwable failure) {
        leave();
        if (failure instanceof LockNotAcquiredException) {
            lock.meters().count("contended");
        }
        result.completeExceptionally(failure);
    }

    private void leave() {
        leaveQueue();
        if (wait != null) {
            // Handed over too late.
            lock.handedOver(wait).ifPresent(Lease::close);
        }
    }

    private void leaveQueue() {
        synchronized (this) {
            if (timer != null) {
                timer.cancel(false);
            }
        }
        if (wait != null) {
            wait.close();
        }
    }
}
