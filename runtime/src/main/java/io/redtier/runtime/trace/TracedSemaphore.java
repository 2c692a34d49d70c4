package io.redtier.runtime.trace;

import io.redtier.runtime.DistributedSemaphore;
import io.redtier.runtime.Permit;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Traces the wait for a permit. */
record TracedSemaphore(String name, DistributedSemaphore semaphore, Tracing tracing) implements DistributedSemaphore {

    @Override
    public Optional<Permit> tryAcquire(String subject) {
        return traced(TracedCalls.call(
                start(tracing.current()), () -> semaphore.tryAcquire(subject), TracedSemaphore::describe));
    }

    @Override
    public Optional<Permit> tryAcquire(String subject, Duration timeout) throws InterruptedException {
        return traced(TracedCalls.call(
                start(tracing.current()), () -> semaphore.tryAcquire(subject, timeout), TracedSemaphore::describe));
    }

    @Override
    public CompletionStage<Optional<Permit>> tryAcquireAsync(String subject) {
        TraceSpan caller = tracing.current();
        return TracedCalls.callAsync(
                caller,
                start(caller),
                () -> semaphore.tryAcquireAsync(subject),
                this::traced,
                TracedSemaphore::describe,
                unwanted -> unwanted.ifPresent(Permit::closeAsync));
    }

    @Override
    public long availablePermits(String subject) {
        return semaphore.availablePermits(subject);
    }

    @Override
    public DistributedSemaphore forPlan(String plan) {
        return new TracedSemaphore(name, semaphore.forPlan(plan), tracing);
    }

    private TraceSpan start(TraceSpan caller) {
        return caller.child(Operation.SEMAPHORE_ACQUIRE, name);
    }

    private static void describe(TraceSpan span, Optional<Permit> permit) {
        span.set("redtier.limit.result", permit.isPresent() ? "allowed" : "rejected");
    }

    private Optional<Permit> traced(Optional<Permit> permit) {
        return permit.map(held -> new Held(held, tracing));
    }

    record Held(Permit permit, Tracing tracing) implements Permit {
        @Override
        public void close() {
            permit.close();
        }

        @Override
        public CompletionStage<Void> closeAsync() {
            return TracedCalls.inContext(tracing.current(), permit.closeAsync());
        }
    }
}
