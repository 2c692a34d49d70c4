package io.redtier.runtime.proxy;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.RequestAttributes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The rate limiter with the operations that the sidecar, the rate limit service and the request filters need. Thread-safe. */
public interface ProxyRateLimiter extends RateLimiter {
    /** The request header with a ticket of {@link #issueTickets}. Checks skip the limits that the ticket is valid for. */
    String TICKET_HEADER = "Redtier-Counted";

    /**
     * Does the same as {@link #checkInMemory}, and keeps the limits that match an undecided request, so that {@link
     * #finishChecks} need not match the request again.
     */
    StartedCheck startCheck(RequestAttributes request);

    /**
     * Does the same as {@link #checkAll(List, Runnable)} for checks that were started. A check that already has a decision
     * is not counted again. Each check must be finished at most once.
     */
    List<Decision> finishChecks(List<StartedCheck> checks, Runnable meanwhile);

    /**
     * Whether a request matches the {@code when} of any limit. If not, it is allowed, and {@link
     * #check(RequestAttributes)} need not be called. Asks nobody, for callers that must not wait.
     */
    boolean isLimited(RequestAttributes request);

    /**
     * Records in Redis that a gateway has counted these requests, for policies that also target workloads. Only the rate
     * limit service needs this method.
     *
     * @return for each decision the value of {@link #TICKET_HEADER}, valid for one request within a minute, or an empty
     *     string if no ticket is needed
     */
    List<String> issueTickets(List<Decision> decisions);

    /**
     * Refunds what a gateway has counted for a request that the caller rejects without a check. A check that rejects a
     * request does this itself. Does not block, and has no effect without a valid {@link #TICKET_HEADER}.
     *
     * @return completes when Redis has the refund, or is unavailable
     */
    CompletionStage<Void> refundTicket(RequestAttributes request);

    /** Returns the response headers and trailers that report costs, in lower case. Clients must not receive them. */
    Set<String> costHeaders();

    @Override
    default Optional<Decision> checkInMemory(RequestAttributes request) {
        return startCheck(request).decision();
    }

    @Override
    ProxyRateLimiter withPermits();

    @Override
    ProxyRateLimiter forPlan(String plan);
}
