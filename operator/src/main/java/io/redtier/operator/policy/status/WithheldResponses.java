package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.ResponsesNotCached;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tells the owner of a policy that sidecars do not cache what it may expect them to: answers to requests with cookies,
 * of which neither the app nor the policy says that they are for all. Pure.
 */
public final class WithheldResponses {

    private WithheldResponses() {}

    /**
     * There from when a sidecar reports such a response until the policy says what it wants, so that it does not come and go
     * with the requests.
     *
     * @param publishResults with what their instances report
     * @param before the status as it is; may be null
     */
    static Optional<StatusCondition> condition(
            Policy policy, Collection<PublishResult> publishResults, PolicyStatus before) {
        Set<String> undecided = undecided(policy);
        boolean known = before != null
                && ResponsesNotCached.TYPE.findIn(before.getConditions()).isPresent();
        if (undecided.isEmpty() || !known && !isReported(undecided, publishResults)) {
            return Optional.empty();
        }
        List<String> fields = undecided.stream()
                .map(cache -> "spec.caches." + cache + ".http.cacheMode")
                .toList();
        return Optional.of(ResponsesNotCached.NOT_MARKED_BY_APP.with(
                "responses to requests with cookies are not cached. If all users may share them, send"
                        + " Cache-Control: public from the app, or set All in " + Listing.names(fields)
                        + "; if not, set Anonymous"));
    }

    /** Caches of responses whose policy does not say which. */
    private static Set<String> undecided(Policy policy) {
        return policy.part().caches().entrySet().stream()
                .filter(cache -> cache.getValue().http() != null
                        && cache.getValue().http().cacheMode() == null)
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean isReported(Set<String> caches, Collection<PublishResult> publishResults) {
        return publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .flatMap(report -> report.caches().entrySet().stream())
                .filter(cache -> caches.contains(cache.getKey()))
                .map(Map.Entry::getValue)
                .mapToLong(CacheCounts::withheld)
                .anyMatch(count -> count > 0);
    }
}
