package io.redtier.runtime.redis.dispatch;

import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.Failure.Delivery;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandObject;

/** A call in the queue of a {@link Dispatcher}, with the thread that made it. */
public final class QueuedCall {
    private enum State {
        /** In the queue. */
        QUEUED,
        /** Being sent by some thread. */
        TAKEN,
        /** Its own thread is to send the next batch. */
        LEADS,
        /** Has its reply or its error. */
        DONE,
        /** Its thread has stopped waiting. */
        GIVEN_UP
    }

    private final CommandObject<?> command;
    private final Thread thread = Thread.currentThread();
    private final AtomicReference<State> state = new AtomicReference<>(State.QUEUED);
    private final long bytes;
    private long asleepSince;
    private @Nullable Object reply;
    private @Nullable RuntimeException error;
    private boolean answered;
    private volatile boolean asleep;

    public QueuedCall(CommandObject<?> command) {
        this(command, 0);
    }

    /** @param bytes see {@link CallSizes#expected} */
    public QueuedCall(CommandObject<?> command, long bytes) {
        this.command = command;
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /** Returns how long its thread has slept, in ns. */
    long slept(long now) {
        return asleep ? now - asleepSince : 0;
    }

    CommandObject<?> command() {
        return AwaitedCall.unwrap(command);
    }

    Duration timeout(Duration least) {
        return AwaitedCall.timeout(command, least);
    }

    /** Claims it for sending; false if it is no longer queued. */
    boolean take() {
        return state.compareAndSet(State.QUEUED, State.TAKEN);
    }

    /** Lets its thread send; false if that has given up. */
    boolean lead() {
        if (state.compareAndSet(State.QUEUED, State.LEADS)) {
            LockSupport.unpark(thread);
            return true;
        }
        return false;
    }

    /** From now on its thread must be woken; to be called before the last check. */
    void sleep() {
        asleepSince = System.nanoTime();
        asleep = true;
    }

    boolean isAsleep() {
        return asleep;
    }

    boolean isDone() {
        return state.get() == State.DONE;
    }

    boolean isQueued() {
        return state.get() == State.QUEUED;
    }

    boolean isTaken() {
        return state.get() == State.TAKEN;
    }

    boolean leads() {
        return state.get() == State.LEADS;
    }

    /** To be told before {@link #wake}. */
    void replied(@Nullable Object answer) {
        reply = answer;
        answered = true;
    }

    /** To be told before {@link #wake}. */
    public void failed(RuntimeException cause) {
        error = cause;
        answered = true;
    }

    /** For the sender: whether it has its reply or its error. */
    public boolean isAnswered() {
        return answered;
    }

    /** Lets its thread go on with the reply or the error. */
    void wake() {
        state.set(State.DONE);
        if (asleep && !thread.equals(Thread.currentThread())) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Waits until it is done or leads, in its own thread.
     *
     * @param deadline of {@link System#nanoTime}, until when it waits
     * @return whether it is
     */
    boolean await(long deadline) {
        boolean interrupted = false;
        while (!isSettled()) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                break;
            }
            LockSupport.parkNanos(this, left);
            // Otherwise it could not park. As with a socket, a call is not interruptible.
            interrupted |= Thread.interrupted();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return isSettled();
    }

    private boolean isSettled() {
        State now = state.get();
        return now == State.DONE || now == State.LEADS;
    }

    /** Gives up, unless it is being sent or leads already. */
    boolean giveUp() {
        return state.compareAndSet(State.QUEUED, State.GIVEN_UP);
    }

    /** Returns whether the call certainly had no effect. */
    boolean isRepeatable() {
        return Traffic.of(command) == Traffic.READ
                || (error != null && Failure.of(error).permitsRetry(false));
    }

    public @Nullable Object result() {
        if (error != null) {
            throw error;
        }
        if (!answered) {
            throw new CallFailedException(
                    Delivery.UNKNOWN, Cause.CALLER, "the thread that was sending the call was interrupted or failed");
        }
        return reply;
    }
}
