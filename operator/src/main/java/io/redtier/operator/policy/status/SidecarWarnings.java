package io.redtier.operator.policy.status;

import io.redtier.operator.policy.routes.RateLimitService;
import io.redtier.operator.policy.rules.Policy;
import io.redtier.operator.policy.rules.PublishedNames;
import io.redtier.operator.webhook.InjectedPod;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Warns the owner of an accepted policy about its sidecars and its rate limit service, which share an image. Pure. */
public final class SidecarWarnings {

    private SidecarWarnings() {}

    /** @param pods of the workload that ask for the sidecar */
    public static List<String> of(Policy policy, Workload workload, Collection<InjectedPod> pods) {
        if (RateLimitService.is(workload)) {
            // The service leaves these limits to the workloads, if the policy has any.
            return policy.attachment().settings().targetsWorkloads() ? List.of() : atGateway(policy);
        }
        List<String> warnings = new ArrayList<>();
        if (pods.stream().anyMatch(InjectedPod::sidecar)) {
            new TreeMap<>(policy.part().limits()).forEach((name, limit) -> {
                if (limit.key().stream().anyMatch(part -> part.from() == KeyPart.Source.Principal)) {
                    warnings.add("spec.limits." + name + ".key: the sidecar of " + PublishedNames.text(workload)
                            + " does not authenticate users, so Principal counts all requests together; use"
                            + " {from: Claim, name: sub} with spec.jwt");
                }
            });
        }
        pods.stream()
                .flatMap(pod -> pod.mistakes().stream())
                .distinct()
                .sorted()
                .forEach(mistake -> warnings.add("pods of " + PublishedNames.text(workload) + ": " + mistake));
        return warnings;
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
