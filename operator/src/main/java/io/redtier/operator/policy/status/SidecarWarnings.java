package io.redtier.operator.policy.status;

import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.compiler.warnings.ProxyWarnings;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Warns the owner of an accepted policy about its sidecars and its rate limit service, which share an image. Pure. */
public final class SidecarWarnings {

    private SidecarWarnings() {}

    /** @param pods of the workload that ask for the sidecar */
    public static List<String> of(Policy policy, Workload workload, Collection<InjectedPod> pods) {
        if (RateLimitService.is(workload)) {
            return ProxyWarnings.inRateLimitService(policy);
        }
        List<String> warnings = new ArrayList<>();
        if (pods.stream().anyMatch(InjectedPod::sidecar)) {
            warnings.addAll(ProxyWarnings.inSidecar(policy, workload));
        }
        pods.stream()
                .flatMap(pod -> pod.mistakes().stream())
                .distinct()
                .sorted()
                .forEach(mistake -> warnings.add("pods of " + PublishedNames.text(workload) + ": " + mistake));
        return warnings;
    }
}
