package io.redtier.manifests.check;

import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.Route;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The workloads and routes that policies target. Immutable.
 *
 * @param complete whether a target that the files lack is missing, instead of being assumed to exist
 */
record PolicyTargets(OtherObjects others, boolean complete) {

    boolean exists(Workload workload) {
        return !complete || others.has(workload);
    }

    /** Returns the routes for the policies of a rate limit service. An assumed route matches no request. */
    NamespaceRoutes routes(Workload workload, List<Policy> policies) {
        if (!RateLimitService.is(workload)) {
            return NamespaceRoutes.NONE;
        }
        List<RouteRef> targeted = policies.stream()
                .flatMap(policy -> policy.attachment().routes().stream())
                .distinct()
                .toList();
        Map<RouteRef, Route> routes = new HashMap<>();
        targeted.stream().map(RouteRef::kind).distinct().forEach(kind -> others.routes(workload.namespace(), kind)
                .forEach(manifest -> routes.put(new RouteRef(kind, manifest.name()), others.read(kind, manifest))));
        if (!complete) {
            targeted.forEach(ref -> routes.computeIfAbsent(whole(ref), missing -> assumed(missing, targeted)));
        }
        return new NamespaceRoutes(workload.namespace(), routes, Map.of());
    }

    private static Route assumed(RouteRef route, List<RouteRef> targeted) {
        List<Route> sections = targeted.stream()
                .filter(ref -> whole(ref).equals(route) && !ref.equals(route))
                .map(ref -> new Route(ref, List.of(), List.of(), List.of()))
                .toList();
        return new Route(route, List.of(), sections, List.of());
    }

    private static RouteRef whole(RouteRef ref) {
        return new RouteRef(ref.kind(), ref.name());
    }

    /** Returns the assumptions about a policy's targets, each starting with its field. */
    List<String> assumptions(Policy policy) {
        List<String> assumptions = new ArrayList<>();
        for (Workload workload : policy.targets().workloads()) {
            String start = "spec.targetRefs: " + PublishedNames.text(workload);
            if (policy.targets().selectors().containsKey(workload)) {
                assumptions.add(start + " is found by its pods, which only a cluster has");
            } else if (!complete && !RateLimitService.is(workload) && !others.has(workload)) {
                assumptions.add(start + " is not in the files, so its name is not checked");
            }
        }
        policy.attachment().routes().stream()
                .filter(ref -> !complete
                        && others.routes(policy.id().namespace(), ref.kind()).stream()
                                .noneMatch(route -> route.name().equals(ref.name())))
                .forEach(ref -> assumptions.add("spec.targetRefs: " + ref.kind() + " " + ref.name()
                        + " is not in the files, so its name is not checked and it matches no request here"));
        return assumptions;
    }
}
