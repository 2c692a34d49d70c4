package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.policy.ActivePolicy;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.runtime.proxy.StartedCheck;
import io.redtier.runtime.redis.loop.LoopCalls;
import java.util.List;

/**
 * Finishes checks on an event loop if one script call decides them. Tokens that are not verified yet, tickets of a gateway,
 * and limits in several slots or servers need {@link ProxyRateLimiter#finishChecks}.
 */
public final class LoopDecisions {
    private LoopDecisions() {}

    /** Receives the end of a check on the event loop, through exactly one of these methods. */
    public interface Listener {
        /** The request is decided, by Redis or by the limits' {@code onRedisFailure}. */
        void decided(Decision decision);

        /** Nothing was counted, so the check must be passed to {@link ProxyRateLimiter#finishChecks}. */
        void notCounted();

        /** An internal error has occurred. The request may have been counted. */
        void failed(Throwable cause);
    }

    /**
     * Starts to finish a check that {@link ProxyRateLimiter#startCheck} has just returned without a decision. Does not block.
     *
     * @return false if the check must be passed to {@link ProxyRateLimiter#finishChecks}; the listener is not called then
     */
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    public static boolean finish(LoopCalls redis, StartedCheck check, Listener listener) {
        if (!(check instanceof MatchedRequest matched)
                || !(matched.limiter() instanceof ScriptedRateLimiter limiter)
                || matched.calls() == null
                || RequestTickets.of(matched.active(), matched.request()) != null) {
            return false;
        }
        ActivePolicy active = matched.active();
        List<LimitCall> calls = matched.calls();
        PendingDecision pending = LimitDecider.pending(active, calls);
        // A rejection in a second place would have to wait for the refund in the first.
        if (pending.next().size() != calls.size()) {
            return false;
        }
        LimitDecider decider = limiter.decider();
        long asked = decider.memory().now();
        return redis.eval(active.redis(pending.cluster()), LimitCall.count(pending.next()), reply -> {
            if (reply == LoopCalls.NOT_EXECUTED) {
                listener.notCounted();
                return;
            }
            Decision decision;
            try {
                matched.lookup().countPeeked();
                decider.answer(active, pending, Mode.COUNT, reply);
                decision = limiter.count(decider.memory().observe(calls, pending.decision(), asked));
            } catch (RuntimeException | Error e) {
                decider.abandon(pending);
                listener.failed(e);
                return;
            }
            listener.decided(decision);
        });
    }
}
