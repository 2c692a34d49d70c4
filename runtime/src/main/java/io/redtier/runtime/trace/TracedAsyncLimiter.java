package io.redtier.runtime.trace;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RequestAttributes;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Traces the decisions of an asynchronous limiter. */
record TracedAsyncLimiter(AsyncRateLimiter limiter, TracedLimiter blocking, Tracing tracing)
        implements AsyncRateLimiter {

    @Override
    public CompletionStage<Decision> check(RequestAttributes request) {
        TraceSpan caller = tracing.current();
        return decide(caller, blocking.start(caller, request), () -> limiter.check(request));
    }

    @Override
    public CompletionStage<Decision> check(String limit, String subject, long cost) {
        TraceSpan caller = tracing.current();
        return decide(caller, caller.child(Operation.LIMIT_CHECK, limit), () -> limiter.check(limit, subject, cost));
    }

    private CompletionStage<Decision> decide(
            TraceSpan caller, TraceSpan span, Supplier<CompletionStage<Decision>> check) {
        return TracedCalls.callAsync(caller, span, check, SpanAttributes::ofDecision, limiter::release);
    }

    @Override
    public CompletionStage<Boolean> refund(Decision decision) {
        return TracedCalls.inContext(tracing.current(), limiter.refund(decision));
    }

    @Override
    public CompletionStage<Void> release(Decision decision) {
        return TracedCalls.inContext(tracing.current(), limiter.release(decision));
    }

    @Override
    public CompletionStage<Boolean> charge(Decision decision, long cost) {
        return TracedCalls.inContext(tracing.current(), limiter.charge(decision, cost));
    }

    @Override
    public AsyncRateLimiter withPermits() {
        return new TracedAsyncLimiter(limiter.withPermits(), blocking, tracing);
    }

    @Override
    public AsyncRateLimiter forPlan(String plan) {
        return new TracedAsyncLimiter(limiter.forPlan(plan), blocking, tracing);
    }

    @Override
    public Optional<AdmittedRequest> track(Decision decision) {
        return blocking.track(decision);
    }
}
