package io.redtier.runtime;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The limits of a {@link RateLimiter} for callers that must not wait. Decisions are the same, and so is what happens
 * without Redis; calls that come at the same time are sent together. Thread-safe. Where stages are completed: {@link
 * AsyncCache}.
 */
public interface AsyncRateLimiter {
    /**
     * As {@link RateLimiter#check(RequestAttributes)}. A request that is to wait for its turn, see {@link
     * Decision#delay}, is decided at once, too: the wait is the caller's.
     */
    CompletionStage<Decision> check(RequestAttributes request);

    /** As {@link RateLimiter#check(String, String, long)}; what that throws is in the stage. */
    CompletionStage<Decision> check(String limit, String subject, long cost);

    /** As {@link RateLimiter#refund}. */
    CompletionStage<Boolean> refund(Decision decision);

    /** As {@link RateLimiter#withPermits}. */
    default AsyncRateLimiter withPermits() {
        return this;
    }

    /** As {@link RateLimiter#forPlan}. */
    default AsyncRateLimiter forPlan(String plan) {
        return this;
    }

    /** As {@link RateLimiter#release}. */
    default CompletionStage<Void> release(Decision decision) {
        return CompletableFuture.completedFuture(null);
    }

    /** As {@link RateLimiter#charge}; what that throws is in the stage. */
    default CompletionStage<Boolean> charge(Decision decision, long cost) {
        return CompletableFuture.failedFuture(
                new UnsupportedOperationException("this rate limiter does not charge costs"));
    }

    /** As {@link RateLimiter#track}. */
    default Optional<AdmittedRequest> track(Decision decision) {
        return Optional.empty();
    }
}
