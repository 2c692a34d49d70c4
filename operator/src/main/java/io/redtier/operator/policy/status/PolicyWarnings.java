package io.redtier.operator.policy.status;

import io.redtier.crds.conditions.PolicyConditions.ClientsCountAsOne;
import io.redtier.crds.conditions.PolicyConditions.PathsNeverMatch;
import io.redtier.crds.conditions.PolicyConditions.Suspended;
import io.redtier.crds.conditions.SharedConditions.DoubtfulValues;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.routes.RateLimitService;
import io.redtier.operator.policy.rules.ForeignPaths;
import io.redtier.operator.policy.rules.Policy;
import io.redtier.operator.policy.rules.PolicyKind;
import io.redtier.operator.policy.rules.PublishedNames;
import io.redtier.runtime.document.InstanceReport;
import io.redtier.runtime.document.JwtEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart.Source;
import io.redtier.runtime.document.Network;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Conditions that say what a policy does not do although it is accepted; they are there while that is so. Pure. */
final class PolicyWarnings {

    private static final int NAMED = 5;

    private PolicyWarnings() {}

    /** @param publishResults those that it has a part in */
    static List<StatusCondition> of(Policy policy, Collection<PublishResult> publishResults) {
        List<StatusCondition> warnings = new ArrayList<>();
        if (!policy.validation().doubts().isEmpty()) {
            warnings.add(DoubtfulValues.CORRECT_THE_SPEC.with(
                    String.join("; ", policy.validation().doubts())));
        }
        if (policy.options().suspended()) {
            warnings.add(Suspended.SPEC_SUSPEND.with(
                    policy.id().kind() == PolicyKind.CACHE
                            ? "spec.suspend is true: wherever Enforced reports the policy in effect, every"
                                    + " read goes to its loader or the app; locks and queues keep working. Set"
                                    + " suspend: false to resume caching"
                            : "spec.suspend is true: wherever Enforced reports the policy in effect, its"
                                    + " limits allow all requests but keep counting. Set suspend: false to enforce"
                                    + " them again"));
        }
        paths(policy).ifPresent(warnings::add);
        clients(policy, publishResults).ifPresent(warnings::add);
        IdentityWarnings.exposedCredentials(policy).ifPresent(warnings::add);
        IdentityWarnings.unavailableKeys(policy, publishResults).ifPresent(warnings::add);
        DegradedInstances.condition(policy, publishResults).ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<StatusCondition> paths(Policy policy) {
        List<String> found = new ArrayList<>();
        new TreeMap<>(policy.part().limits())
                .forEach((name, limit) -> foreign(
                        "spec.limits." + name + ".when.paths",
                        limit.when().paths().stream()
                                // To close all paths makes no sense, and those that begin with a dot much.
                                .filter(path ->
                                        !path.equals("/.*") || !limit.rate().allowsNothing())
                                .toList(),
                        found));
        new TreeMap<>(policy.part().caches()).forEach((name, cache) -> {
            if (cache.http() != null) {
                foreign("spec.caches." + name + ".http.paths", cache.http().paths(), found);
            }
        });
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(PathsNeverMatch.FOREIGN_SYNTAX.with(
                        found.stream().limit(NAMED).collect(Collectors.joining("; "))
                                + (found.size() > NAMED ? "; and " + (found.size() - NAMED) + " more" : "")));
    }

    private static void foreign(String field, List<String> paths, List<String> found) {
        paths.forEach(path -> ForeignPaths.instead(path)
                .ifPresent(own ->
                        found.add(field + ": \"" + path + "\" is unlikely to match any request path; use " + own)));
    }

    private static Optional<StatusCondition> clients(Policy policy, Collection<PublishResult> publishResults) {
        String limits = new TreeMap<>(policy.part().limits())
                .entrySet().stream()
                        .filter(limit -> looksAtAddress(limit.getValue()))
                        .map(limit -> "spec.limits." + limit.getKey())
                        .collect(Collectors.joining(", "));
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        List<String> workloads = new ArrayList<>();
        TreeSet<String> proxies = new TreeSet<>();
        TreeSet<String> settings = new TreeSet<>();
        publishResults.forEach(result -> {
            List<String> named = result.instances().reports().stream()
                    .map(InstanceReport::untrustedProxies)
                    .flatMap(List::stream)
                    // Workloads write what they like into Redis.
                    .filter(address -> Network.address(address).isPresent())
                    .toList();
            if (!named.isEmpty()) {
                workloads.add(PublishedNames.text(result.workload()));
                proxies.addAll(named);
                settings.add(
                        RateLimitService.is(result.workload())
                                ? "spec.gateway.trustedProxies"
                                : "the pod annotation redtier.io/trusted-proxies");
            }
        });
        if (workloads.isEmpty()) {
            return Optional.empty();
        }
        // Whoever forges the header is named as well, and addresses of clients may have to be kept out.
        String where =
                policy.options().topKeys() ? " (" + proxies.first() + (proxies.size() > 1 ? " and others)" : ")") : "";
        return Optional.of(ClientsCountAsOne.PROXY_NOT_TRUSTED.with(
                limits + ": clients of " + String.join(", ", workloads) + " behind an untrusted proxy" + where
                        + " count as one client. If the proxy is yours, add its network to "
                        + String.join(" and ", settings)));
    }

    /** Returns whether requests without a token are counted, by their address. */
    private static boolean countsAnonymous(LimitEntry limit) {
        return limit.jwt().onInvalidToken() == JwtEntry.OnInvalidToken.Anonymous
                && limit.when().claims().isEmpty()
                && !Boolean.TRUE.equals(limit.when().authenticated());
    }

    /** Whom it counts, or whether it does. */
    private static boolean looksAtAddress(LimitEntry limit) {
        return limit.key().stream()
                        .anyMatch(part ->
                                part.from() == Source.ClientIp || part.from() == Source.Claim && countsAnonymous(limit))
                || !limit.when().clientCidrs().isEmpty()
                || !limit.when().notClientCidrs().isEmpty();
    }
}
