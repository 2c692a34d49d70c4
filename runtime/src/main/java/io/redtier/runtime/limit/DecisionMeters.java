package io.redtier.runtime.limit;

import io.micrometer.core.instrument.Counter;
import io.redtier.runtime.Decision;
import io.redtier.runtime.entry.EntryScope;
import io.redtier.runtime.entry.EntryScopes;
import io.redtier.runtime.policy.RejectedKeys;
import io.redtier.runtime.recording.Taps;

/** Counts decisions of rate limits. Caches its counters, since a lookup costs more than a count. Thread-safe. */
final class DecisionMeters {
    private final EntryScopes scopes;
    private final RejectedKeys rejectedKeys;
    private final Taps taps;

    DecisionMeters(EntryScopes scopes, RejectedKeys rejectedKeys, Taps taps) {
        this.taps = taps;
        this.scopes = scopes;
        this.rejectedKeys = rejectedKeys;
    }

    /** Counts a decision and returns it. */
    Decision count(Decision decision) {
        for (Decision.Limit limit : decision.limits()) {
            String result = limit.within() ? "allowed" : limit.isShadow() ? "shadow_rejected" : "rejected";
            scopes.limit(limit.name()).part(result, DecisionMeters::register).increment();
            taps.decided(limit);
            if (!limit.within()) {
                rejectedKeys.add(limit.name(), limit.policy().key(), limit.subject());
            }
        }
        if (decision.degraded()) {
            scopes.shared().counter("redtier.limit.degraded").increment();
        }
        return decision;
    }

    private static Counter register(EntryScope limit, String result) {
        return limit.counter("redtier.limit.decisions", "limit", limit.name(), "result", result);
    }
}
