package io.redtier.operator.policy.status;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Enforced;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.Features;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds the instances whose library or sidecar is too old for this operator's policy documents. Pure. */
final class OutdatedInstances {
    private static final int NAMED = 5;

    private OutdatedInstances() {}

    /** Returns the condition {@code Enforced} if some instances are too old. */
    static Optional<StatusCondition> condition(Collection<PublishResult> publishResults) {
        List<String> instances = publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .filter(report -> !report.features().contains(Features.IGNORE_RELOADS))
                .map(InstanceReport::instance)
                .distinct()
                .sorted()
                .toList();
        return instances.isEmpty()
                ? Optional.empty()
                : Optional.of(Enforced.INSTANCES_TOO_OLD.with("the Redtier library or sidecar of "
                        + Listing.names(instances, NAMED) + " is older than 1.4.0, and may ignore or misapply this"
                        + " policy; upgrade the library, or restart the pods to get the current sidecar"));
    }
}
