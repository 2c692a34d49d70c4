package io.redtier.runtime.limit;

import io.redtier.runtime.AdmittedRequest;
import io.redtier.runtime.Decision;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Remembers what a request has cost each limit so far, and which calls to Redis are still under way. Thread-safe. */
final class TrackedRequest implements AdmittedRequest {
    private final Decision decision;
    private final HeldPermits permits;
    private final ResponseCosts costs;
    private final long[] charged;
    private CompletableFuture<Void> pending = CompletableFuture.completedFuture(null);

    TrackedRequest(Decision decision, HeldPermits permits, ResponseCosts costs) {
        this.decision = decision;
        this.permits = permits;
        this.costs = costs;
        this.charged =
                decision.limits().stream().mapToLong(Decision.Limit::cost).toArray();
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
