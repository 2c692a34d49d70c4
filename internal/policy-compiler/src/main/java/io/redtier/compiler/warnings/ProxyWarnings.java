package io.redtier.compiler.warnings;

import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Warns of limits that the sidecar or the rate limit service cannot enforce as they are written. Pure. */
public final class ProxyWarnings {

    private ProxyWarnings() {}

    /** Returns the warnings for a workload that has the sidecar. */
    public static List<String> inSidecar(Policy policy, Workload workload) {
        List<String> warnings = new ArrayList<>();
        new TreeMap<>(policy.part().limits()).forEach((name, limit) -> {
            if (!limit.when().byNameOnly()
                    && limit.key().stream().anyMatch(part -> part.from() == KeyPart.Source.Principal)) {
                warnings.add("spec.limits." + name + ".key: the sidecar of " + PublishedNames.text(workload)
                        + " does not authenticate users, so Principal counts all requests together; use"
                        + " {from: Claim, name: sub} with spec.jwt");
            }
        });
        return warnings;
    }

    /** Returns the warnings for a policy that targets routes. */
    public static List<String> inRateLimitService(Policy policy) {
        // The service leaves these limits to the workloads, if the policy has any.
        return policy.attachment().settings().targetsWorkloads() ? List.of() : atGateway(policy);
    }

    private static List<String> atGateway(Policy policy) {
        List<String> warnings = new ArrayList<>();
        new TreeMap<>(policy.part().limits()).forEach((name, limit) -> {
            if (limit.needsResponse()) {
                warnings.add("spec.limits." + name
                        + " has no effect: the rate limit service does not see responses, which"
                        + " Concurrency and responseCost need; also target the workload behind the route");
            } else if (limit.key().stream().anyMatch(part -> part.from() == KeyPart.Source.Principal)) {
                warnings.add("spec.limits." + name + ".key: the rate limit service does not authenticate users, so"
                        + " Principal counts all requests together; use a header or a token's claim");
            }
        });
        return warnings;
    }
}
