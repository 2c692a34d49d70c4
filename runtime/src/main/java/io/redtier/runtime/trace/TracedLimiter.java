package io.redtier.runtime.trace;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LimitExplanation;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Traces the decisions of a limiter. A batch of checks belongs to several requests, so it gets no span. */
record TracedLimiter(ProxyRateLimiter limiter, Tracing tracing) implements ProxyRateLimiter {

    @Override
    public Decision check(RequestAttributes request) {
        return TracedCalls.call(
                start(tracing.current(), request), () -> limiter.check(request), SpanAttributes::ofDecision);
    }

    /** The frameworks check every request, so those that match no limit get no span. */
    TraceSpan start(TraceSpan caller, RequestAttributes request) {
        return caller.isSampled() && limiter.isLimited(request) ? caller.child(Operation.LIMIT_CHECK, null) : caller;
    }

    @Override
    public Decision check(String limit, String subject, long cost) {
        return TracedCalls.call(
                tracing.current().child(Operation.LIMIT_CHECK, limit),
                () -> limiter.check(limit, subject, cost),
                SpanAttributes::ofDecision);
    }

    @Override
    public ProxyRateLimiter withPermits() {
        return new TracedLimiter(limiter.withPermits(), tracing);
    }

    @Override
    public ProxyRateLimiter forPlan(String plan) {
        return new TracedLimiter(limiter.forPlan(plan), tracing);
    }

    @Override
    public CompletionStage<Void> refundTicket(RequestAttributes request) {
        return TracedCalls.inContext(tracing.current(), limiter.refundTicket(request));
    }

    @Override
    public Optional<AdmittedRequest> track(Decision decision) {
        return limiter.track(decision).map(request -> new Admitted(request, tracing));
    }

    record Admitted(AdmittedRequest request, Tracing tracing) implements AdmittedRequest {
        @Override
        public void report(String header, String value) {
            request.report(header, value);
        }

        @Override
        public void responded(int status) {
            request.responded(status);
        }

        @Override
        public CompletionStage<Void> finish() {
            return TracedCalls.inContext(tracing.current(), request.finish());
        }
    }

    @Override
    public Optional<Decision> checkInMemory(RequestAttributes request) {
        return limiter.checkInMemory(request);
    }

    @Override
    public StartedCheck startCheck(RequestAttributes request) {
        return limiter.startCheck(request);
    }

    @Override
    public List<Decision> finishChecks(List<StartedCheck> checks, Runnable meanwhile) {
        return limiter.finishChecks(checks, meanwhile);
    }

    @Override
    public boolean isLimited(RequestAttributes request) {
        return limiter.isLimited(request);
    }

    @Override
    public List<Decision> checkAll(List<RequestAttributes> requests, Runnable meanwhile) {
        return limiter.checkAll(requests, meanwhile);
    }

    @Override
    public List<String> issueTickets(List<Decision> decisions) {
        return limiter.issueTickets(decisions);
    }

    @Override
    public Decision peek(RequestAttributes request) {
        return limiter.peek(request);
    }

    @Override
    public Decision peek(String limit, String subject, long cost) {
        return limiter.peek(limit, subject, cost);
    }

    @Override
    public boolean refund(Decision decision) {
        return limiter.refund(decision);
    }

    @Override
    public LimitExplanation explain(String limit, String subject) {
        return limiter.explain(limit, subject);
    }

    @Override
    public void release(Decision decision) {
        limiter.release(decision);
    }

    @Override
    public boolean charge(Decision decision, long cost) {
        return limiter.charge(decision, cost);
    }

    @Override
    public Set<String> costHeaders() {
        return limiter.costHeaders();
    }
}
