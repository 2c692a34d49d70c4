package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.OverBudget;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.PrefixEntry;
import io.redtier.runtime.document.QueueEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Document merge: compiles the policies of a workload into one document. The older policy wins where two collide. A
 * policy that is not accepted keeps in the document what it had there, except what collides with an accepted policy,
 * and what lies on a RedisCluster that does not admit its namespace (any more). Pure and thread-safe.
 */
public final class DocumentCompiler {

    /** A ConfigMap holds 1 MiB in all; the rest is for its metadata. */
    static final int LARGEST_DOCUMENT = 900 * 1024;

    private DocumentCompiler() {}

    /**
     * Decides about every policy of the workload and builds the document.
     *
     * @param held whose keys are whose, at least of those that these policies want
     */
    static Resolution compile(WorkloadInputs inputs, Collection<KeyClaim> held) {
        return compile(inputs, held, claim -> false);
    }

    /** Also postpones the policies with a claim that is still {@code exposed} to another namespace. */
    static Resolution compile(WorkloadInputs inputs, Collection<KeyClaim> held, Predicate<KeyClaim> exposed) {
        List<Policy> policies = inputs.policies().stream()
                .filter(policy -> !policy.metadata().deleted())
                .sorted(Policy.BY_AGE)
                .toList();
        Map<PolicyId, Acceptance> acceptances = new LinkedHashMap<>();
        ClaimedNames claimed = new ClaimedNames();
        for (Policy policy : policies) {
            Acceptance decided = decide(policy, claimed, inputs, held);
            acceptances.put(
                    policy.id(),
                    decided.isAccepted()
                            ? PolicyValidator.notRevoked(policy, exposed).orElse(decided)
                            : decided);
            claimed.add(
                    policy.id(),
                    policy.validation().errors().isEmpty()
                            ? RouteDecisions.part(policy, inputs)
                            : inputs.publishedPart(policy.id()));
        }
        acceptances.putAll(SourceMoves.postpone(policies, acceptances, inputs));
        Merged merged = merge(policies, acceptances, inputs);
        if (merged.size() > LARGEST_DOCUMENT) {
            merged = withoutNewest(policies, acceptances, inputs);
        }
        Map<PolicyId, Decision> decisions = new HashMap<>();
        for (Policy policy : policies) {
            decisions.put(
                    policy.id(),
                    new Decision(
                            RouteDecisions.reported(policy, acceptances.get(policy.id()), inputs),
                            merged.inForce().get(policy.id())));
        }
        return new Resolution(decisions, merged.document());
    }

    private static Acceptance decide(
            Policy policy, ClaimedNames older, WorkloadInputs inputs, Collection<KeyClaim> held) {
        Acceptance admission = PolicyValidator.validate(policy, inputs, held);
        if (!policy.validation().errors().isEmpty()) {
            return admission;
        }
        List<Problem> problems = new ArrayList<>();
        inputs.notFound(policy)
                .ifPresent(why -> problems.add(new Problem(Accepted.TARGET_NOT_FOUND, "spec.targetRefs: " + why)));
        older.takenIn(RouteDecisions.part(policy, inputs))
                .forEach(
                        claim -> problems.add(
                                new Problem(
                                        Accepted.CONFLICTED,
                                        claim.field() + ": the older " + claim.owner() + " already uses this name for "
                                                + PublishedNames.text(inputs.workload())
                                                + "; rename one of the two entries, or delete the older policy if this one replaces it")));
        return admission.with(problems);
    }

    /**
     * Refuses the newest accepted policies, as few as make the others fit. How many is found by halves: each try writes the whole
     * document.
     */
    private static Merged withoutNewest(
            List<Policy> policies, Map<PolicyId, Acceptance> acceptances, WorkloadInputs inputs) {
        List<Policy> newest = new ArrayList<>(policies);
        Collections.reverse(newest);
        newest.removeIf(policy -> !acceptances.get(policy.id()).isAccepted());
        int tooFew = 0;
        int enough = newest.size();
        while (tooFew + 1 < enough) {
            int middle = (tooFew + enough) / 2;
            if (merge(policies, refused(newest.subList(0, middle), acceptances, 0, inputs), inputs)
                            .size()
                    > LARGEST_DOCUMENT) {
                tooFew = middle;
            } else {
                enough = middle;
            }
        }
        List<Policy> out = newest.subList(0, enough);
        int size = merge(policies, refused(out, acceptances, 0, inputs), inputs).size();
        acceptances.putAll(refused(out, acceptances, size, inputs));
        return merge(policies, acceptances, inputs);
    }

    /** @param size of the document without them */
    private static Map<PolicyId, Acceptance> refused(
            List<Policy> out, Map<PolicyId, Acceptance> acceptances, int size, WorkloadInputs inputs) {
        Map<PolicyId, Acceptance> all = new HashMap<>(acceptances);
        for (Policy policy : out) {
            int own = size == 0 ? 0 : PolicyDocuments.write(document(policy.part(), inputs)).length;
            all.put(
                    policy.id(),
                    Acceptance.rejected(
                            Accepted.INVALID,
                            "spec: with this policy, the policy document of " + PublishedNames.text(inputs.workload())
                                    + " would have about " + (size + own) + " bytes; the limit is " + LARGEST_DOCUMENT
                                    + ", so split or remove entries"));
        }
        return all;
    }

    private static Merged merge(List<Policy> policies, Map<PolicyId, Acceptance> acceptances, WorkloadInputs inputs) {
        Parts parts = new Parts();
        Map<PolicyId, InForce> inForce = new HashMap<>();
        for (Policy policy : policies) {
            if (acceptances.get(policy.id()).isAccepted()) {
                parts.add(RouteDecisions.part(policy, inputs));
                inForce.put(policy.id(), InForce.CURRENT);
            }
        }
        for (Policy policy : policies) {
            if (!acceptances.get(policy.id()).isAccepted()) {
                PolicyPart kept = parts.add(stillAdmitted(policy, inputs));
                inForce.put(policy.id(), kept.isEmpty() ? InForce.NOTHING : InForce.EARLIER);
            }
        }
        boolean anything = inForce.values().stream().anyMatch(state -> state != InForce.NOTHING)
                || RouteDecisions.keepsService(policies, inputs);
        return new Merged(
                inForce,
                anything
                        ? Optional.of(
                                RouteDecisions.withRoutes(document(parts.sum(), inputs), policies, inForce, inputs))
                        : Optional.empty());
    }

    private static PolicyPart stillAdmitted(Policy policy, WorkloadInputs inputs) {
        PolicyPart before = inputs.publishedPart(policy.id());
        Set<String> closed = new TreeSet<>();
        inputs.clusters().forEach((id, cluster) -> {
            if (!inputs.admits(cluster, policy.id().namespace())) {
                closed.add(id.text());
            }
        });
        return before.notOn(closed);
    }

    private static PolicyDocument document(PolicyPart part, WorkloadInputs inputs) {
        Map<String, ClusterEntry> known = new HashMap<>();
        if (inputs.published() != null) {
            known.putAll(inputs.published().clusters());
        }
        inputs.clusters().forEach((id, cluster) -> known.put(id.text(), cluster.entry()));
        Map<String, ClusterEntry> clusters = new TreeMap<>();
        part.clusters().forEach(name -> clusters.put(name, known.get(name)));
        Map<String, CacheEntry> caches = new HashMap<>(part.caches());
        caches.replaceAll((name, cache) -> OverBudget.mark(cache, isOverBudget(cache, inputs)));
        clusters.putAll(SourceMoves.aliases(
                new PolicyPart(caches, part.locks(), part.queues(), part.limits(), part.prefixes()), inputs));
        return PolicyDocument.of(inputs.workload(), clusters, caches, part.locks(), part.limits())
                .withQueues(part.queues())
                .withPrefixes(part.prefixes());
    }

    private static boolean isOverBudget(CacheEntry cache, WorkloadInputs inputs) {
        ClusterFacts cluster = inputs.clusters().get(ClusterId.parse(cache.cluster()));
        return cluster != null
                && cluster.overBudget().contains(inputs.workload().namespace());
    }

    private record Merged(Map<PolicyId, InForce> inForce, Optional<PolicyDocument> document) {
        int size() {
            return document.map(content -> PolicyDocuments.write(content).length)
                    .orElse(0);
        }
    }

    /** Adds up parts; what is there already stays. */
    private static final class Parts {
        private final Map<String, CacheEntry> caches = new HashMap<>();
        private final Map<String, LockEntry> locks = new HashMap<>();
        private final Map<String, QueueEntry> queues = new HashMap<>();
        private final Map<String, LimitEntry> limits = new HashMap<>();
        private final Map<String, PrefixEntry> prefixes = new HashMap<>();

        /** {@return what of it was not there} */
        PolicyPart add(PolicyPart part) {
            return new PolicyPart(
                    add(caches, part.caches()),
                    add(locks, part.locks()),
                    add(queues, part.queues()),
                    add(limits, part.limits()),
                    add(prefixes, part.prefixes()));
        }

        private static <T> Map<String, T> add(Map<String, T> all, Map<String, T> some) {
            Map<String, T> added = new HashMap<>();
            some.forEach((name, entry) -> {
                if (all.putIfAbsent(name, entry) == null) {
                    added.put(name, entry);
                }
            });
            return added;
        }

        PolicyPart sum() {
            return new PolicyPart(caches, locks, queues, limits, prefixes);
        }
    }
}
