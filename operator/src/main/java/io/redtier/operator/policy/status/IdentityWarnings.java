package io.redtier.operator.policy.status;

import io.redtier.compiler.rules.Policy;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.IssuerKeysUnavailable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.JwtEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.mask.Masks;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Conditions about the tokens that limits use. Each is present only while it applies. Pure. */
final class IdentityWarnings {

    private static final int ERROR_LENGTH = 100;

    private IdentityWarnings() {}

    /** Warns of issuers whose keys some instance cannot load. */
    static Optional<StatusCondition> unavailableKeys(Policy policy, Collection<PublishResult> publishResults) {
        List<InstanceReport> reports = publishResults.stream()
                .flatMap(result -> result.instances().reports().stream())
                .filter(report -> !report.keyErrors().isEmpty())
                .sorted(Comparator.comparing(InstanceReport::instance))
                .toList();
        List<String> problems = policy.part().limits().values().stream()
                .map(LimitEntry::jwt)
                .filter(Objects::nonNull)
                .flatMap(jwt -> jwt.issuers().stream())
                .map(JwtEntry.Issuer::issuer)
                .distinct()
                .flatMap(issuer -> reports.stream()
                        .filter(report -> report.keyErrors().containsKey(issuer))
                        .limit(1)
                        .map(report -> report.instance() + " cannot load the keys of " + issuer + ": "
                                + printable(report.keyErrors().get(issuer))))
                .toList();
        return problems.isEmpty()
                ? Optional.empty()
                : Optional.of(IssuerKeysUnavailable.KEYS_NOT_LOADED.with(
                        Listing.clauses(problems) + ". Check spec.jwt.issuers and the pod's egress rules"));
    }

    /** Workloads can write any text into their reports. */
    private static String printable(String error) {
        return Brief.quote(Masks.text(error), ERROR_LENGTH).replaceAll("[^ -~]", "?");
    }
}
