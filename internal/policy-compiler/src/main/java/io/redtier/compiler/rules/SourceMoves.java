package io.redtier.compiler.rules;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rules for policies that move from an ExternalRedis to a RedisCluster that is its copy. Pure and thread-safe.
 *
 * <p>After an ordinary change of {@code clusterRef}, instances finish their work on the previous Redis. A copy already
 * contains that work, so the document declares the source's name to be an alias of the copy. Instances then continue on the
 * copy. Libraries before 0.3.0 do so too, because they see a new address and find their {@code redis-id} there.
 */
final class SourceMoves {

    private SourceMoves() {}

    /** Returns the acceptances, in which each accepted policy that cannot use a copy yet has the reason for that. */
    static Map<PolicyId, Acceptance> postpone(
            List<Policy> policies, Map<PolicyId, Acceptance> acceptances, WorkloadInputs inputs) {
        Map<PolicyId, Acceptance> result = new HashMap<>(acceptances);
        for (Policy policy : policies) {
            if (acceptances.get(policy.id()).isAccepted()) {
                List<Policy.ClusterUse> copies = policy.uses().stream()
                        .filter(use -> inputs.clusters().get(use.cluster()).source() != null)
                        .toList();
                Stream.concat(
                                copies.stream()
                                        .flatMap(use ->
                                                sourceInUse(policy, use, policies, acceptances, inputs).stream()),
                                copies.stream().flatMap(use -> notPromoted(use, inputs).stream()))
                        .findFirst()
                        .ifPresent(postponed -> result.put(policy.id(), postponed));
            }
        }
        return result;
    }

    private static Optional<Acceptance> notPromoted(Policy.ClusterUse use, WorkloadInputs inputs) {
        return inputs.clusters().get(use.cluster()).source().promoted()
                ? Optional.empty()
                : Optional.of(Acceptance.rejected(
                        Accepted.WAITING_FOR_PROMOTION,
                        use.field() + ": " + use.cluster().described()
                                + " is a read-only copy; this change takes effect when it is promoted (kubectl redtier"
                                + " promote " + use.cluster().objectName() + ")"));
    }

    /** The source's name cannot become an alias while an entry needs it, and workers would run the source's jobs too. */
    private static Optional<Acceptance> sourceInUse(
            Policy policy,
            Policy.ClusterUse use,
            List<Policy> policies,
            Map<PolicyId, Acceptance> acceptances,
            WorkloadInputs inputs) {
        ClusterId source = inputs.clusters().get(use.cluster()).source().id();
        if (!hasWorkOn(source.text(), inputs.publishedPart(policy.id()))) {
            return Optional.empty();
        }
        return policies.stream()
                .filter(other -> (acceptances.get(other.id()).isAccepted()
                                ? other.part()
                                : inputs.publishedPart(other.id()))
                        .clusters()
                        .contains(source.text()))
                .findFirst()
                .map(other -> Acceptance.rejected(
                        Accepted.SOURCE_STILL_IN_USE,
                        use.field() + ": " + other.id() + " still uses " + source.described()
                                + "; move all of it too, because locks and jobs move only with all policies of "
                                + PublishedNames.text(inputs.workload())));
    }

    private static boolean hasWorkOn(String cluster, PolicyPart part) {
        return part.locks().values().stream().anyMatch(lock -> lock.cluster().equals(cluster))
                || part.queues().values().stream()
                        .anyMatch(queue -> queue.cluster().equals(cluster))
                || part.caches().values().stream()
                        .anyMatch(cache ->
                                cache.cluster().equals(cluster) && cache.strategy() == CacheEntry.Strategy.WriteBehind);
    }

    /** Returns the aliases for a document with these entries: each source that they have left, with its copy's address. */
    static Map<String, ClusterEntry> aliases(PolicyPart entries, WorkloadInputs inputs) {
        Map<String, ClusterEntry> aliases = new HashMap<>();
        for (String name : entries.clusters()) {
            ClusterFacts copy = inputs.clusters().get(ClusterId.parse(name));
            if (copy != null
                    && copy.source() != null
                    && copy.source().promoted()
                    && needsAlias(copy.source().id(), entries, inputs)
                    && hasMoved(copy.source().id().text(), name, entries, inputs.published())) {
                aliases.putIfAbsent(copy.source().id().text(), copy.entry());
            }
        }
        return aliases;
    }

    /**
     * Returns whether entries have moved from the source to this copy. A RedisCluster remembers its source's name, which a
     * later ExternalRedis may use for another server.
     */
    private static boolean hasMoved(String source, String copy, PolicyPart entries, PolicyDocument published) {
        PolicyPart before = PolicyPart.allOf(published);
        PolicyPart onSource = before.without(before.notOn(Set.of(source)));
        PolicyPart moved = entries.without(entries.without(onSource));
        return moved.clusters().contains(copy)
                || copy.equals(published.clusterAliases().get(source));
    }

    /** An alias stays until the first policy change after the ExternalRedis was deleted, so that no instance misses it. */
    private static boolean needsAlias(ClusterId source, PolicyPart entries, WorkloadInputs inputs) {
        PolicyDocument published = inputs.published();
        if (published == null
                || !published.clusters().containsKey(source.text())
                || entries.clusters().contains(source.text())) {
            return false;
        }
        return !published.clusterAliases().containsKey(source.text())
                || inputs.clusters().containsKey(source)
                || entries.equals(PolicyPart.allOf(published));
    }
}
