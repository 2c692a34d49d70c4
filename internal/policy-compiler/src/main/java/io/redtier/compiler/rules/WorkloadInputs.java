package io.redtier.compiler.rules;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Everything that decides about the policies of one workload. Immutable as long as nobody changes what it was built of.
 *
 * @param workload which
 * @param policies those that are attached to it, in any order
 * @param clusters the RedisClusters that exist, of those that the policies or {@code published} name
 * @param neighbours every policy, of whatever workload, whose key prefix overlaps one of theirs on a RedisCluster that both
 *     name; may hold {@code policies} and others
 * @param namespaceLabels the labels of the namespaces of {@code policies} and {@code neighbours}
 * @param published the document in force; null if there is none
 * @param routes those of the namespace, if the workload is a rate limit service
 */
public record WorkloadInputs(
        Workload workload,
        Presence presence,
        List<Policy> policies,
        Map<ClusterId, ClusterFacts> clusters,
        Collection<Policy> neighbours,
        Map<String, Map<String, String>> namespaceLabels,
        PolicyDocument published,
        NamespaceRoutes routes) {

    /**
     * Whether the workload and its pods were found.
     *
     * @param workloadExists whether the workload exists, if it is of a kind that is watched itself
     * @param podless the policies that find it by its pods, and have never found one
     */
    public record Presence(boolean workloadExists, Set<PolicyId> podless) {}

    /** Whether an existing cluster admits policies of a namespace. */
    public boolean admits(ClusterFacts cluster, String namespace) {
        return cluster.access().admits(cluster.id().namespace(), namespace, namespaceLabels.get(namespace));
    }

    /**
     * The same without what was published on some RedisClusters, as far as they exist.
     *
     * @param unproven those of which nobody knows who may have keys there
     */
    public WorkloadInputs withoutPublished(Set<ClusterId> unproven) {
        Set<String> doubtful = unproven.stream()
                .filter(clusters::containsKey)
                .map(ClusterId::text)
                .collect(Collectors.toSet());
        if (published == null || doubtful.isEmpty()) {
            return this;
        }
        PolicyPart rest = PolicyPart.allOf(published).notOn(doubtful);
        PolicyDocument believed = PolicyDocument.of(
                        published.workload(), published.clusters(), rest.caches(), rest.locks(), rest.limits())
                .withQueues(rest.queues())
                .withPrefixes(rest.prefixes())
                .withGateway(published.gateway())
                .withGeneration(published.generation());
        return new WorkloadInputs(
                workload, presence, policies, clusters, neighbours, namespaceLabels, believed, routes);
    }

    /** Returns the same inputs with only these claims in the published document. */
    WorkloadInputs keepingPublished(Predicate<KeyClaim> kept) {
        PolicyDocument rest = published == null ? null : DocumentClaims.retain(published, kept);
        return new WorkloadInputs(workload, presence, policies, clusters, neighbours, namespaceLabels, rest, routes);
    }

    /** Why {@code policy} does not find the workload; empty if it does. */
    Optional<String> notFound(Policy policy) {
        if (RateLimitService.is(workload)) {
            return RouteDecisions.noneFound(policy, this);
        }
        LabelSelector selector = policy.targets().selectors().get(workload);
        if (selector != null) {
            return presence.podless().contains(policy.id())
                    ? Optional.of("no pod in namespace " + workload.namespace() + " is known to have the labels of "
                            + PublishedNames.text(workload)
                            + "; start the workload, or correct the selector: the policy takes effect"
                            + " automatically once a pod matches")
                    : Optional.empty();
        }
        return presence.workloadExists()
                ? Optional.empty()
                : Optional.of(PublishedNames.text(workload)
                        + " does not exist; create it, or reference an existing workload: the policy takes"
                        + " effect automatically when it appears");
    }

    /** What {@code policy} contributed to the document in force. */
    PolicyPart publishedPart(PolicyId policy) {
        return published == null ? PolicyPart.EMPTY : PolicyPart.of(policy, published);
    }
}
