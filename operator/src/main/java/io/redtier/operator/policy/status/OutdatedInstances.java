package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.PolicyPart;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.document.Features;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the instances whose library or sidecar lacks a feature that a policy uses. Pure. */
final class OutdatedInstances {
    private static final int NAMED = 5;

    private OutdatedInstances() {}

    /** Returns the condition {@code Enforced} if some instances are too old. */
    static Optional<StatusCondition> condition(PolicyPart part, Collection<PublishResult> publishResults) {
        Map<String, Set<String>> required = required(part);
        SortedSet<String> instances = new TreeSet<>();
        SortedSet<String> entries = new TreeSet<>();
        publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .forEach(report -> required.forEach((field, features) -> {
                    if (!report.features().containsAll(features)) {
                        instances.add(report.instance());
                        entries.add(field + " (" + String.join(", ", features) + ")");
                    }
                }));
        return instances.isEmpty()
                ? Optional.empty()
                : Optional.of(Enforced.INSTANCES_TOO_OLD.with("upgrade the Redtier library or sidecar of "
                        + Listing.names(instances, NAMED) + ": too old to apply " + Listing.names(entries, NAMED)));
    }

    private static Map<String, Set<String>> required(PolicyPart part) {
        Map<String, Set<String>> required = new TreeMap<>();
        part.limits().forEach((name, limit) -> required.put("spec.limits." + name, Features.of(limit)));
        part.caches().forEach((name, cache) -> required.put("spec.caches." + name, Features.of(cache)));
        part.queues().forEach((name, queue) -> required.put("spec.queues." + name, Features.of(queue)));
        required.values().removeIf(Set::isEmpty);
        return required;
    }
}
