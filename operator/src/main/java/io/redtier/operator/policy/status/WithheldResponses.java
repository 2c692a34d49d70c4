package io.redtier.operator.policy.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.ResponsesNotCached;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport.CacheCounts;
import io.redtier.runtime.document.HttpCaching;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the owner of a policy which request headers keep responses out of its caches. Pure. */
public final class WithheldResponses {
    /** Any client can send any header, so an unknown header is named only if it affects one in this many requests. */
    private static final int SHARE = 10;

    private static final Pattern HEADER = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]{1,64}");
    private static final Pattern NAMED_HEADERS = Pattern.compile("responses to requests with (.+?) are not cached");

    /** A response cache, with the sum of what its instances report. */
    private record Cache(String name, HttpCaching http, long requests, Map<String, Long> withheldBy) {
        Stream<String> identityHeaders() {
            return Stream.concat(Stream.of("Cookie"), http.identityHeaders().stream());
        }

        boolean isIdentity(String header) {
            return identityHeaders().anyMatch(header::equalsIgnoreCase);
        }

        /** A report can be older than the policy, which may have declared a header since. */
        List<String> unknownHeaders() {
            return withheldBy.keySet().stream()
                    .filter(header -> withheldBy.get(header) * SHARE >= requests)
                    .filter(header -> HEADER.matcher(header).matches() && !isIdentity(header))
                    .filter(header -> Stream.concat(http.neutralHeaders().stream(), http.vary().stream())
                            .noneMatch(header::equalsIgnoreCase))
                    .sorted()
                    .toList();
        }
    }

    private WithheldResponses() {}

    /**
     * Returns the condition, if it applies.
     *
     * @param before the current status; may be null
     */
    static Optional<StatusCondition> condition(
            Policy policy, Collection<PublishResult> publishResults, PolicyStatus before) {
        List<Cache> caches = caches(policy, publishResults);
        Optional<Condition> previous = ResponsesNotCached.TYPE.findIn(before == null ? null : before.getConditions());
        // Without requests, nothing shows whether the headers are gone.
        boolean idle = caches.stream().allMatch(cache -> cache.requests() == 0);
        return unknownHeaders(caches)
                .or(() -> previous.filter(condition -> idle
                                && ResponsesNotCached.UNKNOWN_HEADERS.matches(condition)
                                && Objects.equals(
                                        condition.getObservedGeneration(),
                                        policy.metadata().generation()))
                        .map(condition -> ResponsesNotCached.UNKNOWN_HEADERS.with(condition.getMessage())))
                .or(() -> identities(
                        caches,
                        previous.filter(ResponsesNotCached.NOT_MARKED_BY_APP::matches)
                                .map(WithheldResponses::namedHeaders)
                                .orElse(List.of())));
    }

    private static Optional<StatusCondition> unknownHeaders(List<Cache> caches) {
        List<String> clauses = caches.stream()
                .filter(cache -> !cache.unknownHeaders().isEmpty())
                .map(cache -> Listing.names(cache.unknownHeaders()) + " in spec.caches." + cache.name())
                .toList();
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of(ResponsesNotCached.UNKNOWN_HEADERS.with(
                        "responses are not cached, because these request headers may identify a user: "
                                + Listing.clauses(clauses)
                                + ". List each header in http.neutralHeaders if it identifies nobody, and otherwise in"
                                + " http.identityHeaders. If all users may share the responses, send Cache-Control: public"
                                + " from the app"));
    }

    /** Returns the headers in the message of {@link #identities}. */
    private static List<String> namedHeaders(Condition condition) {
        Matcher message = NAMED_HEADERS.matcher(condition.getMessage());
        return message.lookingAt() ? List.of(message.group(1).split(",? ", -1)) : List.of();
    }

    /**
     * Names the identity headers that requests have had. Each stays until the policy sets a {@code cacheMode}, so that
     * the condition does not change with the requests.
     */
    private static Optional<StatusCondition> identities(List<Cache> caches, List<String> alreadyNamed) {
        List<Cache> undecided = caches.stream()
                .filter(cache -> cache.http().cacheMode() == null)
                .toList();
        String headers = undecided.stream()
                .flatMap(cache -> cache.identityHeaders()
                        .filter(header -> alreadyNamed.contains(header)
                                || cache.withheldBy().keySet().stream().anyMatch(header::equalsIgnoreCase)))
                .distinct()
                .sorted()
                .collect(Listing.names());
        if (headers.isEmpty()) {
            return Optional.empty();
        }
        String fields = undecided.stream()
                .map(cache -> "spec.caches." + cache.name() + ".http.cacheMode")
                .collect(Listing.names());
        return Optional.of(ResponsesNotCached.NOT_MARKED_BY_APP.with("responses to requests with " + headers
                + " are not cached. If all users may share them, send Cache-Control: public from the app, or set All in "
                + fields + "; if not, set Anonymous"));
    }

    private static List<Cache> caches(Policy policy, Collection<PublishResult> publishResults) {
        List<Cache> caches = new ArrayList<>();
        new TreeMap<>(policy.part().caches()).forEach((name, entry) -> {
            if (entry.http() != null && entry.http().cacheMode() != HttpCaching.CacheMode.All) {
                Optional<CacheCounts> counts = publishResults.stream()
                        .flatMap(result -> result.instances().reports().stream())
                        .map(report -> report.caches().get(name))
                        .filter(Objects::nonNull)
                        .reduce(CacheCounts::plus);
                caches.add(new Cache(
                        name,
                        entry.http(),
                        counts.map(sum -> sum.hits() + sum.misses()).orElse(0L),
                        counts.map(CacheCounts::withheldBy).orElse(Map.of())));
            }
        });
        return caches;
    }
}
