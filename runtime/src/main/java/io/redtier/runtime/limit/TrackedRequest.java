package io.redtier.runtime.limit;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Time;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Remembers what a request has cost each limit so far, and which calls to Redis are still under way. Thread-safe. */
final class TrackedRequest implements AdmittedRequest {
    private final Decision decision;
    private final ScriptedRateLimiter limiter;
    private final HeldPermits permits;
    private final ResponseCosts costs;
    private final long[] charged;
    private final Time time;
    private final long admittedNanos;
    private boolean responded;
    private CompletableFuture<Void> pending = CompletableFuture.completedFuture(null);

    TrackedRequest(Decision decision, ScriptedRateLimiter limiter, Time time) {
        this.time = time;
        this.admittedNanos = time.nanoTime();
        this.decision = decision;
        this.limiter = limiter;
        this.permits = limiter.decider().permits();
        this.costs = limiter.decider().costs();
        this.charged =
                decision.limits().stream().mapToLong(Decision.Limit::cost).toArray();
    }

    @Override
    public synchronized void responded(int status) {
        if (responded) {
            return;
        }
        responded = true;
        Refunds refunds = limiter.decider().refunds();
        for (Decision.Limit limit : decision.limits()) {
            if (!refunds.awaitsStatus(limit)) {
                continue;
            }
            if (limit.policy().when().statuses().contains(status)) {
                pending = CompletableFuture.allOf(pending, refunds.keep(limiter.active(), limit));
            } else if (isRefilled(limit)) {
                refunds.refundUnconfirmed(limit);
            } else {
                CompletionStage<Boolean> refund = new AsyncScriptedRateLimiter(limiter)
                        .refund(new Decision(true, decision.degraded(), List.of(limit)));
                pending = CompletableFuture.allOf(
                        pending, refund.exceptionally(failure -> false).toCompletableFuture());
            }
        }
    }

    /** Once a bucket has regained the tokens of this request, a refund would return those of later requests. */
    private boolean isRefilled(Decision.Limit limit) {
        Algorithm algorithm = limit.policy().algorithm();
        return (algorithm == Algorithm.TokenBucket || algorithm == Algorithm.LeakyBucket)
                && Duration.ofNanos(time.nanoTime() - admittedNanos).compareTo(limit.resetAfter()) >= 0;
    }

    @Override
    public synchronized void report(String header, String value) {
        for (int i = 0; i < charged.length; i++) {
            Decision.Limit limit = decision.limits().get(i);
            if (!ResponseCosts.applies(decision, limit)
                    || !limit.policy().responseCost().header().equalsIgnoreCase(header)) {
                continue;
            }
            OptionalLong cost = ResponseCosts.parse(value);
            if (cost.isEmpty()) {
                costs.invalid(limit);
            } else if (cost.getAsLong() > charged[i]) {
                pending = CompletableFuture.allOf(pending, costs.add(limit, cost.getAsLong() - charged[i]));
                charged[i] = cost.getAsLong();
            }
        }
    }

    @Override
    public synchronized CompletionStage<Void> finish() {
        pending = CompletableFuture.allOf(pending, permits.releaseAsync(decision.limits()));
        return pending.copy();
    }
}
