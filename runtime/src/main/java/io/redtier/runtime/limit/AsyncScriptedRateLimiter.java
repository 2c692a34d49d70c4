package io.redtier.runtime.limit;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.AsyncRateLimiter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.async.AsyncOperations;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Decides as a {@link ScriptedRateLimiter} does, for callers that hold no thread meanwhile. */
public final class AsyncScriptedRateLimiter implements AsyncRateLimiter {
    private final ScriptedRateLimiter limiter;
    private final LimitDecider decider;
    private final AsyncOperations operations;

    /** @param limiter knows the limits, and whether permits are taken */
    public AsyncScriptedRateLimiter(ScriptedRateLimiter limiter) {
        this.limiter = limiter;
        this.decider = limiter.decider();
        this.operations = decider.operations();
    }

    @Override
    public AsyncRateLimiter withPermits() {
        return new AsyncScriptedRateLimiter(limiter.withPermits());
    }

    @Override
    public AsyncRateLimiter forPlan(String plan) {
        return new AsyncScriptedRateLimiter(limiter.forPlan(plan));
    }

    @Override
    public CompletionStage<Decision> check(RequestAttributes request) {
        return operations.run(
                () -> {
                    ActivePolicy active = limiter.active();
                    return matching(active, request).thenCompose(calls -> limiter.tickets()
                            .checkAsync(active, request, calls, open -> check(active, open)));
                },
                this::release);
    }

    @Override
    public CompletionStage<Decision> check(String limit, String subject, long cost) {
        return operations.run(
                () -> {
                    ActivePolicy active = limiter.active();
                    return check(active, List.of(limiter.single(active, limit, subject, cost)));
                },
                this::release);
    }

    @Override
    public CompletionStage<Void> release(Decision decision) {
        return decider.permits().releaseAsync(decision.limits()).thenApply(all -> null);
    }

    @Override
    public CompletionStage<Boolean> charge(Decision decision, long cost) {
        return operations.run(() -> decider.costs().chargeAsync(decision, cost));
    }

    @Override
    public Optional<AdmittedRequest> track(Decision decision) {
        return limiter.track(decision);
    }

    /** Verifies a token that is not cached on another thread, because the caller may be an event loop. */
    private CompletableFuture<List<LimitCall>> matching(ActivePolicy active, RequestAttributes request) {
        List<LimitCall> calls = limiter.matchingIfCached(active, request);
        return calls != null
                ? CompletableFuture.completedFuture(calls)
                : CompletableFuture.supplyAsync(() -> limiter.matching(active, request), operations.callbacks());
    }

    private CompletableFuture<Decision> check(ActivePolicy active, List<LimitCall> calls) {
        InMemoryDecisions memory = decider.memory();
        long now = memory.now();
        Decision known = memory.decide(calls, true, now);
        return known != null
                ? CompletableFuture.completedFuture(limiter.count(known))
                : decide(active, LimitDecider.pending(active, calls))
                        .thenApply(decision -> memory.observe(calls, decision, now));
    }

    /** Asks one place after the other, mostly one. */
    private CompletableFuture<Decision> decide(ActivePolicy active, PendingDecision request) {
        if (request.isDecided()) {
            return CompletableFuture.completedFuture(limiter.count(request.decision()));
        }
        return operations
                .calls()
                .eval(active.redis(request.cluster()), LimitCall.count(request.next()), Repeat.UNSAFE)
                .exceptionally(failure -> unavailable(request, failure))
                .thenCompose(reply -> {
                    decider.answer(active, request, Mode.COUNT, reply);
                    return decide(active, request);
                });
    }

    /** The failure as a reply. */
    private Object unavailable(PendingDecision request, Throwable failure) {
        Throwable cause = AsyncOperations.cause(failure);
        if (cause instanceof RedisUnavailableException) {
            return cause;
        }
        decider.abandon(request);
        throw new CompletionException(cause);
    }

    @Override
    public CompletionStage<Boolean> refund(Decision decision) {
        return operations.run(() -> decider.permits()
                .releaseAsync(decision.limits())
                .thenCombine(
                        decider.refunds().refundAsync(limiter.active(), decision.limits()), (released, refunded) -> {
                            decider.memory().refunded(decision.limits());
                            return released && refunded;
                        }));
    }
}
