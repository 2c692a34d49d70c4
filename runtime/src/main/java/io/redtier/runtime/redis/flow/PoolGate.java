package io.redtier.runtime.redis.flow;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets a round trip beyond the {@link PoolLimit} wait briefly for a connection that is in use. Otherwise the pool would grow to the
 * rare peaks of random arrivals. The wait never fails. Thread-safe.
 */
public final class PoolGate {
    /** A pool of this size needs no gate. */
    public static final int LOWEST_LIMIT = PoolLimit.LOWEST;

    /** After this wait, or a tenth of the command timeout if that is shorter, a call takes a further connection. */
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** A pause of the process uses up only one step of a wait. */
    private static final int STEPS = 3;

    private final long stepNanos;
    private final ReentrantLock lock = new ReentrantLock();
    private final PoolLimit limit = new PoolLimit(System.nanoTime());
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    private final Count reads = new Count();
    private final Count writes = new Count();

    private static final class Count {
        int running;
        /** Running or waiting. */
        int entered;
    }

    private static final class Waiter {
        final boolean read;
        final Condition turn;
        boolean started;

        Waiter(boolean read, Condition turn) {
            this.read = read;
            this.turn = turn;
        }
    }

    public PoolGate(Duration commandTimeout) {
        stepNanos = Math.min(MAX_WAIT_NANOS, commandTimeout.toNanos() / 10) / STEPS;
    }

    /** Waits until a round trip with this many calls may start. The caller must {@link #leave} afterwards. */
    public void enter(boolean read, int calls) {
        lock.lock();
        try {
            limit.record(read, calls, reads.entered, writes.entered, System.nanoTime());
            startWaiters();
            count(read).entered++;
            if (!tryStart(read)) {
                await(new Waiter(read, lock.newCondition()));
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends a round trip, after its connection is back in the pool. */
    public void leave(boolean read) {
        lock.lock();
        try {
            count(read).running--;
            count(read).entered--;
            startWaiters();
        } finally {
            lock.unlock();
        }
    }

    private void await(Waiter waiter) {
        int before = limit.value();
        boolean interrupted = false;
        waiters.add(waiter);
        for (int step = 0; step < STEPS && !waiter.started; step++) {
            try {
                waiter.turn.awaitNanos(stepNanos);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (!waiter.started) {
            waiters.remove(waiter);
            count(waiter.read).running++;
            // Slow calls hold the connections, and the next callers should not wait for them too.
            if (limit.value() == before) {
                limit.raise();
                startWaiters();
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void startWaiters() {
        if (waiters.isEmpty()) {
            return;
        }
        for (Iterator<Waiter> all = waiters.iterator(); all.hasNext(); ) {
            Waiter waiter = all.next();
            if (tryStart(waiter.read)) {
                all.remove();
                waiter.started = true;
                waiter.turn.signal();
            }
        }
    }

    private boolean tryStart(boolean read) {
        boolean allowed = limit.allows(read, reads.running, writes.running);
        if (allowed) {
            count(read).running++;
        }
        return allowed;
    }

    private Count count(boolean read) {
        return read ? reads : writes;
    }
}
