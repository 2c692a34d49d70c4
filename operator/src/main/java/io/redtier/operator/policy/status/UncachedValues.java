package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.PolicyConditions.ValuesNotCached;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.status.Brief;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells the owner of a CachePolicy which results the application does not cache, and why. Pure. */
public final class UncachedValues {

    private static final int MAX_CACHES = 5;
    /** Instances write their reports themselves, so the length is not trusted. */
    private static final int MAX_REASON_LENGTH = 500;

    private UncachedValues() {}

    /** Returns the condition while an instance reports a reason, which it does for ten minutes after the last such call. */
    static Optional<StatusCondition> condition(Policy policy, Collection<PublishResult> publishResults) {
        TreeMap<String, String> reasons = new TreeMap<>();
        publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .flatMap(report -> report.notCached().entrySet().stream())
                .filter(cache -> policy.part().caches().containsKey(cache.getKey()))
                // The same reason wins whatever the order of the reports, so that the status is not rewritten.
                .forEach(cache -> reasons.merge(
                        cache.getKey(), cache.getValue(), (one, other) -> one.compareTo(other) <= 0 ? one : other));
        if (reasons.isEmpty()) {
            return Optional.empty();
        }
        String message = reasons.entrySet().stream()
                .limit(MAX_CACHES)
                .map(UncachedValues::sentence)
                .collect(Collectors.joining(" "));
        int more = reasons.size() - MAX_CACHES;
        return Optional.of(ValuesNotCached.NOT_STORABLE.with(
                more > 0 ? message + " The application's log names " + more + " more." : message));
    }

    private static String sentence(Map.Entry<String, String> cache) {
        String reason = cache.getValue().replaceAll("\\p{Cc}", " ");
        return "Cache " + cache.getKey() + " does not store some results: " + Brief.quote(reason, MAX_REASON_LENGTH)
                + ".";
    }
}
