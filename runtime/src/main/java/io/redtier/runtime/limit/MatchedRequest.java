package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.identity.Identities;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.proxy.StartedCheck;
import java.util.List;
import java.util.Optional;

/**
 * A request with its decision, or with the calls that Redis still has to decide.
 *
 * @param limiter the view that has matched the request; views differ in whether they take permits
 * @param lookup  has the results of the request's token, which the metrics do not include yet
 * @param calls   null if the request is decided, or if its token has to be verified first
 */
record MatchedRequest(
        RequestAttributes request,
        Optional<Decision> decision,
        RateLimiter limiter,
        ActivePolicy active,
        Identities.Lookup lookup,
        List<LimitCall> calls)
        implements StartedCheck {
    static MatchedRequest decided(RequestAttributes request, Decision decision) {
        return new MatchedRequest(request, Optional.of(decision), null, null, null, null);
    }

    /** Returns the calls and counts the token's results, or returns null if the request has to be matched again. */
    @SuppressWarnings("ReferenceEquality")
    List<LimitCall> takeCalls(RateLimiter finisher, ActivePolicy current) {
        if (calls == null || finisher != limiter || current != active) {
            return null;
        }
        lookup.countPeeked();
        return calls;
    }
}
