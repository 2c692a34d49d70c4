package io.redtier.operator.policy.model;

import io.redtier.compiler.routes.RouteTables;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.runtime.document.PolicyDocument;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * From which generation of a workload's document on each policy's part of it, and the entries of the RedisClusters that
 * this part names, are as they are now. A restarted operator remembers none before the document changes. Not thread-safe.
 */
public final class UnchangedSince {

    private final Map<PolicyId, Long> generations = new HashMap<>();

    /**
     * Notes that a document is published.
     *
     * @param policies that may have a part in it
     * @param before the document published last; null if there is none
     */
    public void published(Set<PolicyId> policies, PolicyDocument before, PolicyDocument document) {
        generations.keySet().retainAll(policies);
        // Numbers begin anew after one that nobody believes.
        generations.replaceAll((policy, since) -> Math.min(since, document.generation()));
        boolean allSame = document.equals(before);
        policies.forEach(policy -> {
            if (before == null || !(allSame || isSame(policy, before, document))) {
                generations.put(policy, document.generation());
            } else {
                // Where nothing is remembered and nothing changes, the status knows best since when that is so.
                generations.putIfAbsent(policy, before.generation() == document.generation() ? 0 : before.generation());
            }
        });
    }

    /** The generation of each policy of the document published last. */
    public Map<PolicyId, Long> generations() {
        return Map.copyOf(generations);
    }

    private static boolean isSame(PolicyId policy, PolicyDocument before, PolicyDocument document) {
        PolicyPart part = PolicyPart.of(policy, document);
        return part.equals(PolicyPart.of(policy, before))
                && RouteTables.partOf(policy.source(), document).equals(RouteTables.partOf(policy.source(), before))
                && part.clusters().stream()
                        .allMatch(name -> Objects.equals(
                                before.clusters().get(name), document.clusters().get(name)));
    }
}
