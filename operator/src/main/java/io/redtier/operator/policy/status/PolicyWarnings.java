package io.redtier.operator.policy.status;

import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.compiler.warnings.SpecConditions;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.ClientsCountAsOne;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport;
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

/** Conditions that say what a policy does not do although it is accepted; they are there while that is so. Pure. */
final class PolicyWarnings {

    private PolicyWarnings() {}

    /** @param publishResults those that it has a part in */
    static List<StatusCondition> of(Policy policy, Collection<PublishResult> publishResults) {
        List<StatusCondition> warnings = new ArrayList<>(SpecConditions.ofValues(policy));
        clients(policy, publishResults).ifPresent(warnings::add);
        SpecConditions.exposedCredentials(policy).ifPresent(warnings::add);
        IdentityWarnings.unavailableKeys(policy, publishResults).ifPresent(warnings::add);
        DegradedInstances.condition(policy, publishResults).ifPresent(warnings::add);
        return warnings;
    }

    private static Optional<StatusCondition> clients(Policy policy, Collection<PublishResult> publishResults) {
        String limits = new TreeMap<>(policy.part().limits())
                .entrySet().stream()
                        .filter(limit -> looksAtAddress(limit.getValue()))
                        .map(limit -> "spec.limits." + limit.getKey())
                        .collect(Listing.names());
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
                                : "the pod annotation redtier.io/trusted-proxies (sidecar) or the property"
                                        + " redtier.filter.trusted-proxies (Spring Boot, Quarkus)");
            }
        });
        if (workloads.isEmpty()) {
            return Optional.empty();
        }
        // Whoever forges the header is named as well, and addresses of clients may have to be kept out.
        String where =
                policy.options().topKeys() ? " (" + proxies.first() + (proxies.size() > 1 ? " and others)" : ")") : "";
        return Optional.of(ClientsCountAsOne.PROXY_NOT_TRUSTED.with(
                limits + ": clients of " + Listing.names(workloads) + " behind an untrusted proxy" + where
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
        if (limit.when().byNameOnly()) {
            return false;
        }
        return limit.key().stream()
                        .anyMatch(part ->
                                part.from() == Source.ClientIp || part.from() == Source.Claim && countsAnonymous(limit))
                || !limit.when().clientCidrs().isEmpty()
                || !limit.when().notClientCidrs().isEmpty();
    }
}
