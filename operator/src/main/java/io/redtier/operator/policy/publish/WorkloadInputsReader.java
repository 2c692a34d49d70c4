package io.redtier.operator.policy.publish;

import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.compiler.rules.WorkloadInputs.Presence;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads everything that decides about the policies of a workload. Thread-safe. */
record WorkloadInputsReader(PolicyWatch watch) {

    /** The inputs as they are now; {@code published} is the document published last and may be null. */
    WorkloadInputs read(Workload workload, PolicyDocument published) {
        List<Policy> policies = watch.policiesOf(workload);
        Set<ClusterId> named = new TreeSet<>();
        policies.forEach(policy -> named.addAll(policy.clusters()));
        Collection<Policy> neighbours = watch.overlapping(policies);
        if (published != null) {
            published.previousLocations().forEach(location -> named.add(ClusterId.parse(location.cluster())));
            published.clusters().keySet().forEach(name -> named.add(ClusterId.parse(name)));
        }
        Map<ClusterId, ClusterFacts> facts = new HashMap<>();
        named.forEach(id -> watch.cluster(id).ifPresent(cluster -> facts.put(id, cluster.facts())));
        Map<String, Map<String, String>> labels = new HashMap<>();
        labels.put(workload.namespace(), watch.namespaceLabels(workload.namespace()));
        neighbours.forEach(policy -> labels.computeIfAbsent(policy.id().namespace(), watch::namespaceLabels));
        return new WorkloadInputs(
                workload,
                new Presence(watch.exists(workload), podless(workload, policies, published)),
                policies,
                facts,
                neighbours,
                labels,
                published,
                routes(workload, policies));
    }

    private NamespaceRoutes routes(Workload workload, List<Policy> policies) {
        if (!RateLimitService.is(workload)) {
            return NamespaceRoutes.NONE;
        }
        return watch.routes()
                .read(
                        workload.namespace(),
                        watch.namespaceLabels(workload.namespace()),
                        policies.stream()
                                .filter(policy -> !policy.metadata().deleted())
                                .flatMap(policy -> policy.attachment().routes().stream())
                                .map(RouteRef::kind)
                                .collect(Collectors.toSet()));
    }

    /** Who has found it once goes on: a workload that is scaled to nothing is still the same. */
    private Set<PolicyId> podless(Workload workload, List<Policy> policies, PolicyDocument published) {
        return policies.stream()
                .filter(policy -> !policy.metadata().deleted())
                .filter(policy -> policy.targets().selectors().containsKey(workload))
                .filter(policy -> published == null
                        || PolicyPart.of(policy.id(), published).isEmpty())
                .filter(policy ->
                        !watch.hasPods(workload, policy.targets().selectors().get(workload)))
                .map(Policy::id)
                .collect(Collectors.toSet());
    }
}
