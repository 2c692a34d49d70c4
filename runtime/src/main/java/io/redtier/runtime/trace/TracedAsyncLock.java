package io.redtier.runtime.trace;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.LockHandle;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Traces the wait for an asynchronous lock. Cancelling a stage still ends the wait and releases the lock. */
record TracedAsyncLock(String name, AsyncLock lock, Tracing tracing) implements AsyncLock {

    @Override
    public CompletionStage<Optional<LockHandle>> tryAcquire(String key) {
        TraceSpan caller = tracing.current();
        return TracedCalls.callAsync(
                caller,
                caller.child(Operation.LOCK_ACQUIRE, name),
                () -> lock.tryAcquire(key),
                held -> held.map(this::traced),
                TracedLock::describeAttempt,
                held -> held.ifPresent(LockHandle::close));
    }

    @Override
    public CompletionStage<LockHandle> acquire(String key) {
        TraceSpan caller = tracing.current();
        return TracedCalls.callAsync(
                caller,
                caller.child(Operation.LOCK_ACQUIRE, name),
                () -> lock.acquire(key),
                this::traced,
                TracedLock::describeHeld,
                LockHandle::close);
    }

    private LockHandle traced(LockHandle held) {
        return new TracedLock.Handle(held, tracing);
    }
}
