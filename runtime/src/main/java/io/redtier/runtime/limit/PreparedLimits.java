package io.redtier.runtime.limit;

import io.redtier.runtime.Decision;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.policy.ActivePolicy;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Prepares the limits of each policy document once. Thread-safe. */
final class PreparedLimits {
    private final LongSupplier clock;
    private volatile Prepared last = new Prepared(null, Map.of(), new LimitIndex(List.of()), Set.of());

    private record Prepared(
            PolicyDocument document, Map<String, PreparedLimit> limits, LimitIndex index, Set<String> costHeaders) {}

    /** @param clock the local time in ms since 1970 */
    PreparedLimits(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns the limit that now keeps the counter of an earlier answer, or null if no limit does. */
    PreparedLimit counting(ActivePolicy active, Decision.Limit answer) {
        PreparedLimit named = of(active).get(answer.name());
        PreparedLimit current =
                named == null ? null : named.withRate(answer.policy().rate());
        return current != null && current.countsLike(answer.policy()) ? current : null;
    }

    /** Returns the names of all response fields that report a cost, in lower case. */
    Set<String> costHeaders(ActivePolicy active) {
        return prepared(active).costHeaders;
    }

    /** The limits in force, by name. */
    Map<String, PreparedLimit> of(ActivePolicy active) {
        return prepared(active).limits;
    }

    /** The limits in force that a request may be one of, in the order of their names. */
    Collection<PreparedLimit> candidates(ActivePolicy active, RequestAttributes request, RequestPath path) {
        return prepared(active).index.candidates(request, path);
    }

    /** Whether the request selects a limit that is about all requests but preflights. */
    boolean countWhatever(ActivePolicy active, RequestAttributes request) {
        return prepared(active).index.matchesWhatever(request);
    }

    // Each document that is taken is a new object. Its content would take too long to compare at every call.
    @SuppressWarnings("ReferenceEquality")
    private Prepared prepared(ActivePolicy active) {
        Prepared present = last;
        if (present.document != active.document()) {
            Map<String, PreparedLimit> limits = new TreeMap<>();
            active.limits().forEach((name, limit) -> limits.put(name, new PreparedLimit(name, limit, clock)));
            Set<String> costHeaders = active.limits().values().stream()
                    .filter(limit -> limit.responseCost() != null)
                    .map(limit -> limit.responseCost().header().toLowerCase(Locale.ROOT))
                    .collect(Collectors.toUnmodifiableSet());
            present = new Prepared(active.document(), limits, new LimitIndex(limits.values()), costHeaders);
            last = present;
        }
        return present;
    }
}
