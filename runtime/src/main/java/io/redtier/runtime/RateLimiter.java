package io.redtier.runtime;

import java.util.List;
import java.util.Optional;

/**
 * Decides about requests by the limits of the policy document, looked up at each call. Thread-safe. One decision is one
 * round trip for all limits on one Redis cluster: they all count the request, or none does. Limits on different
 * clusters, or in mode Cluster in different slots, are asked one place after the other; if a later one rejects, the
 * request is given back to the earlier ones, so that they count it for a moment.
 *
 * <p>Two kinds of requests need no round trip: those of a subject that floods a limit, and those that a limit with {@code
 * reservation} has reserved tokens for. For such subjects, a reset or another instance's refund takes up to a second.
 *
 * <p>While Redis is unavailable each limit's {@code onRedisFailure} decides; no exception is thrown. A call whose reply
 * was lost is not repeated, so the request may have been counted.
 */
public interface RateLimiter {
    /** Checks a request against every limit whose {@code when} it matches. Without any it is allowed. */
    Decision check(RequestAttributes request);

    /**
     * Does the same as {@link #check(RequestAttributes)} if that needs neither Redis nor the verification of a token, so
     * it may be called on an event loop. The decision has no delay.
     *
     * @return empty if nothing was counted, and the request still has to be checked
     */
    default Optional<Decision> checkInMemory(RequestAttributes request) {
        return Optional.empty();
    }

    /**
     * As {@link #check(RequestAttributes)} of each request in turn, in one round trip for all whose limits can be asked
     * together. For a caller that has many requests and few threads, as a proxy has.
     *
     * @return the decisions in the order of the requests
     */
    default List<Decision> checkAll(List<RequestAttributes> requests) {
        return checkAll(requests, () -> {});
    }

    /**
     * As {@link #checkAll(List)}, and does something else while Redis decides: what the caller would have to wait for
     * next.
     *
     * @param meanwhile is run once, on this thread, and may use another connection to Redis. Must throw nothing
     */
    List<Decision> checkAll(List<RequestAttributes> requests, Runnable meanwhile);

    /**
     * Checks one limit directly, whatever its {@code when} and {@code key} say.
     *
     * @param limit   its name in the document
     * @param subject who is counted
     * @param cost    1 or more; more than the limit's capacity is never allowed
     * @throws UnknownPolicyException   if the document does not hold the limit
     * @throws IllegalArgumentException if subject is empty or cost below 1
     */
    Decision check(String limit, String subject, long cost);

    /** What {@link #check(RequestAttributes)} would answer; counts nothing. */
    Decision peek(RequestAttributes request);

    /** What {@link #check(String, String, long)} would answer; counts nothing. */
    Decision peek(String limit, String subject, long cost);

    /**
     * Gives back what an allowed request was counted for, if it did not take place after all, there where it was
     * counted: nothing changes for a window that is over. A LeakyBucket with a queue takes nothing back, since the
     * places behind are given away. A SlidingWindowLog takes a step for each later request. To be called once per
     * decision: it cannot know whether it was before.
     *
     * @return whether all limits that counted the request and can take it back have; false if Redis was unavailable
     */
    boolean refund(Decision decision);

    /**
     * What is known of a subject of a limit at this moment: what is left of its quota, and when it is whole again.
     * Counts nothing; one round trip.
     *
     * @param limit   its name in the document
     * @param subject who is counted, as in {@link Decision.Limit#subject}
     * @throws UnknownPolicyException   if the document does not hold the limit
     * @throws IllegalArgumentException if subject is empty
     */
    LimitExplanation explain(String limit, String subject);

    /**
     * Returns a view of this limiter that also applies concurrency limits. The caller must pass each allowed decision of
     * the view to {@link #release} or {@link #track}, because its permits are renewed until then. Without this view,
     * checks of requests skip concurrency limits, and a check by name only tells whether a permit is free.
     */
    default RateLimiter withPermits() {
        return this;
    }

    /**
     * Returns a view of this limiter whose checks by name use the rate of a plan, unless the subject has an override. A
     * limit without such a plan uses its default rate.
     */
    default RateLimiter forPlan(String plan) {
        return this;
    }

    /** Releases the permits of a decision, and waits for Redis. Releasing them again has no effect. */
    default void release(Decision decision) {}

    /**
     * Charges what an allowed request has cost in total to its limits that have {@code responseCost}. The check has
     * already counted the limit's {@code cost}, which is the minimum. The charge can exceed the limit; the subject then
     * has to wait. Call this method once per decision.
     *
     * @param cost 0 or more; a cost above 1,000,000,000 counts as 1,000,000,000
     * @return false if Redis was unavailable, so that the cost may not have been charged
     * @throws IllegalArgumentException if the cost is negative
     */
    default boolean charge(Decision decision, long cost) {
        throw new UnsupportedOperationException("this rate limiter does not charge costs");
    }

    /** Starts to follow an HTTP request. The result is empty if the decision needs no release, cost or status. */
    default Optional<AdmittedRequest> track(Decision decision) {
        return Optional.empty();
    }
}
