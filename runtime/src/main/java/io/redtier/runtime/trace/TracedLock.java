package io.redtier.runtime.trace;

import io.redtier.runtime.Lock;
import io.redtier.runtime.LockExplanation;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.lock.ManualLease;
import io.redtier.runtime.redis.AsyncCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Traces the wait for a lock. */
record TracedLock(String name, Lock lock, Tracing tracing) implements Lock {
    private static final String RESULT = "redtier.lock.result";

    @Override
    public Optional<LockHandle> tryAcquire(String key) {
        return TracedCalls.call(start(), () -> lock.tryAcquire(key), TracedLock::describeAttempt)
                .map(held -> new Handle(held, tracing));
    }

    @Override
    public LockHandle acquire(String key) {
        return new Handle(TracedCalls.call(start(), () -> lock.acquire(key), TracedLock::describeHeld), tracing);
    }

    @Override
    public LockExplanation explain(String key) {
        return lock.explain(key);
    }

    private TraceSpan start() {
        return tracing.current().child(Operation.LOCK_ACQUIRE, name);
    }

    static void describeAttempt(TraceSpan span, Optional<LockHandle> held) {
        span.set(RESULT, held.isPresent() ? "acquired" : "contended");
    }

    static void describeHeld(TraceSpan span, LockHandle held) {
        describeAttempt(span, Optional.of(held));
    }

    /** Runs the callback for a lost lock in the context of the caller that registered it. */
    record Handle(LockHandle held, Tracing tracing) implements LockHandle, ManualLease {
        @Override
        public boolean isHeld() {
            return held.isHeld();
        }

        @Override
        public OptionalLong fencingToken() {
            return held.fencingToken();
        }

        @Override
        public void onLost(Runnable callback) {
            TraceSpan caller = tracing.current();
            // The lock rejects null.
            held.onLost(callback == null ? null : () -> run(caller, callback));
        }

        private static void run(TraceSpan caller, Runnable callback) {
            try (TraceSpan.Scope scope = caller.enter()) {
                callback.run();
            }
        }

        @Override
        public void close() {
            held.close();
        }

        @Override
        public Duration remaining() {
            return ((ManualLease) held).remaining();
        }

        @Override
        public void renew() {
            ((ManualLease) held).renew();
        }

        @Override
        public void release() {
            ((ManualLease) held).release();
        }

        @Override
        public CompletableFuture<?> releaseSoon(AsyncCalls calls) {
            return ((ManualLease) held).releaseSoon(calls);
        }
    }
}
