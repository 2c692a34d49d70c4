package io.redtier.compiler.warnings;

import io.redtier.compiler.injection.LocalApiAnnotations;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.QueuesNotDeclared;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Finds the queues that workers name in their annotation, and that no policy of their workload declares. Pure. */
public final class UndeclaredQueues {

    private UndeclaredQueues() {}

    /**
     * Returns the condition of a policy. A RateLimitPolicy has it only for workloads without a CachePolicy.
     *
     * @param policies returns the policies of a workload
     * @param named returns the queues that the pods of a workload name
     */
    public static Optional<StatusCondition> of(
            Policy policy, Function<Workload, List<Policy>> policies, Function<Workload, Collection<String>> named) {
        List<String> clauses = new ArrayList<>();
        for (Workload workload : policy.targets().workloads()) {
            Set<String> queues = new TreeSet<>(named.apply(workload));
            List<Policy> declaring = policies.apply(workload).stream()
                    .filter(other -> other.id().kind() == PolicyKind.CACHE
                            && !other.metadata().deleted())
                    .toList();
            declaring.forEach(other -> queues.removeAll(other.part().queues().keySet()));
            // The queues of an invalid policy are unknown.
            boolean known = declaring.stream()
                    .allMatch(other -> other.validation().errors().isEmpty());
            if (known && !queues.isEmpty() && (policy.id().kind() == PolicyKind.CACHE || declaring.isEmpty())) {
                clauses.add("pods of " + PublishedNames.text(workload) + " name " + Listing.names(queues)
                        + " in the annotation " + LocalApiAnnotations.QUEUES);
            }
        }
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of(QueuesNotDeclared.UNKNOWN_QUEUE.with(Listing.clauses(clauses)
                        + ", but no CachePolicy of that workload declares such a queue, so they get none of its"
                        + " jobs; add the queue to spec.queues of a CachePolicy, or correct the annotation"));
    }
}
