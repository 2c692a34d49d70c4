package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Acceptance.Problem;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.values.LimitArithmetic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Validates a policy, as far as that does not depend on its workload. Pure and thread-safe. */
final class PolicyValidator {

    /** From here on the memory of a sliding window log is worth a word. */
    private static final long LARGE_LOG = 10_000;

    private PolicyValidator() {}

    /** Returns all problems of a policy. They reveal nothing about a Redis that does not allow the policy's namespace. */
    static Acceptance validate(Policy policy, WorkloadInputs inputs, Collection<KeyClaim> held) {
        List<Problem> problems = new ArrayList<>();
        policy.validation()
                .errors()
                .forEach(error -> problems.add(new Problem(policy.validation().refusal(), error)));
        List<ClusterFacts> usable = policy.clusters().stream()
                .map(inputs.clusters()::get)
                .filter(cluster ->
                        cluster != null && inputs.admits(cluster, policy.id().namespace()))
                .toList();
        if (problems.isEmpty()) {
            problems.addAll(unusable(policy, usable));
            usable.forEach(cluster -> problems.addAll(prefixNotAllowed(policy, cluster)));
        }
        boolean mayClaimPrefix = problems.isEmpty();
        for (ClusterFacts cluster : usable) {
            problems.addAll(SafeKeeping.problems(policy.uses(), cluster));
            problems.addAll(ServerRequirements.problems(policy, cluster, inputs));
            problems.addAll(ScriptRequirements.problems(policy, cluster, inputs));
            problems.addAll(tooFewReplicas(policy, cluster));
        }
        if (mayClaimPrefix) {
            prefixHeld(policy, held)
                    .or(() -> prefixTaken(policy, KeyPrefixes.open(policy, held), inputs))
                    .ifPresent(problems::add);
        }
        return problems.isEmpty()
                ? Acceptance.accepted(warnings(policy, inputs))
                        .recommending(EvictionAdvice.recommendations(policy, inputs))
                : Acceptance.rejected(problems);
    }

    /** Returns one problem for each Redis that is missing or does not allow the namespace, with the first field that names it. */
    private static List<Problem> unusable(Policy policy, List<ClusterFacts> usable) {
        Map<ClusterId, ClusterUse> first = new LinkedHashMap<>();
        policy.uses().forEach(use -> first.putIfAbsent(use.cluster(), use));
        usable.forEach(cluster -> first.remove(cluster.id()));
        return first.values().stream()
                .map(use -> use.cluster().namespace().equals(policy.id().namespace())
                        ? missing(use)
                        : notAdmitted(use, policy))
                .toList();
    }

    private static Problem missing(ClusterUse use) {
        return new Problem(
                Accepted.CLUSTER_NOT_FOUND,
                use.field() + ": " + use.cluster().described()
                        + " does not exist; create it, or reference an existing one (kubectl get "
                        + use.cluster().kind().name().toLowerCase(Locale.ROOT) + " -A)");
    }

    /** The same whether there is one or not: what another namespace has is not for everybody to know. */
    private static Problem notAdmitted(ClusterUse use, Policy policy) {
        return new Problem(
                Accepted.NOT_ALLOWED,
                use.field() + ": no " + use.cluster().described() + " allows policies from namespace "
                        + policy.id().namespace()
                        + "; ask its owner to allow the namespace in spec.access.allowedNamespaces, or"
                        + " reference one in this namespace");
    }

    private static List<Problem> tooFewReplicas(Policy policy, ClusterFacts cluster) {
        List<Problem> problems = new ArrayList<>();
        new TreeMap<>(policy.part().locks()).forEach((name, lock) -> {
            if (!lock.cluster().equals(cluster.id().text())) {
                return;
            }
            String subject = "spec.locks." + name + ".minReplicasAcked: " + lock.minReplicasAcked();
            if (lock.minReplicasAcked() > 0 && cluster.mode() == ClusterEntry.Mode.Cluster) {
                problems.add(new Problem(
                        Accepted.INVALID,
                        subject + " is not supported on " + cluster.id().described()
                                + ", which is in Cluster mode; set it to 0, or use a RedisCluster in Sentinel mode"));
            } else if (lock.minReplicasAcked() > cluster.server().replicas()) {
                problems.add(new Problem(
                        Accepted.INVALID,
                        subject + " is more than the " + cluster.server().replicas() + " replicas of "
                                + cluster.id().described() + ", so the lock could never be acquired; set it to at most "
                                + cluster.server().replicas()
                                + (cluster.id().kind() == ClusterKind.RedisCluster
                                        ? ", or raise its spec.replicas"
                                        : ", or add replicas there")));
            }
        });
        return problems;
    }

    private static List<Problem> prefixNotAllowed(Policy policy, ClusterFacts cluster) {
        return policy.keyClaims().stream()
                .filter(claim -> claim.cluster().equals(cluster.id()))
                .flatMap(claim ->
                        cluster.access().prefixes().rejection(claim, policy.id().namespace()).stream())
                .flatMap(rejection -> rejection.problems().stream())
                .toList();
    }

    /** Returns the rejection of a valid policy while a user of another namespace may still access its keys. */
    static Optional<Acceptance> notRevoked(Policy policy, Predicate<KeyClaim> exposed) {
        return policy.keyClaims().stream()
                .filter(exposed)
                .findFirst()
                .map(claim -> Acceptance.rejected(
                        Accepted.WAITING_FOR_REVOCATION,
                        "spec.keyPrefix: the operator is revoking another namespace's access to \"" + claim.prefix()
                                + "\" on " + claim.cluster().described()
                                + "; if this persists, check that it can reach all Redis nodes"));
    }

    private static Optional<Problem> prefixHeld(Policy policy, Collection<KeyClaim> held) {
        return KeyPrefixes.holderAgainst(policy, held)
                .map(holder -> conflicted(
                        policy,
                        holder.cluster(),
                        isOfNamespace(holder.policy(), policy),
                        "\"" + holder.prefix() + "\" of " + PolicyKind.CACHE.text() + " " + holder.policy()
                                + ", which is already using it"));
    }

    private static Optional<Problem> prefixTaken(Policy policy, List<KeyClaim> open, WorkloadInputs inputs) {
        return KeyPrefixes.winnerOver(policy, open, inputs.neighbours(), other -> isAdmitted(other, open, inputs))
                .map(winner -> conflicted(
                        policy,
                        KeyPrefixes.collision(open, winner).orElseThrow(),
                        winner.id().namespace().equals(policy.id().namespace()),
                        "\"" + winner.options().keyPrefix() + "\" of the older " + winner.id()));
    }

    private static boolean isOfNamespace(String holder, Policy policy) {
        return holder.startsWith(policy.id().namespace() + "/");
    }

    /** @param named whether the other one may be named: policies of other namespaces are their own affair */
    private static Problem conflicted(Policy policy, ClusterId cluster, boolean named, String other) {
        return new Problem(
                Accepted.CONFLICTED,
                "spec.keyPrefix: \"" + policy.options().keyPrefix() + "\" overlaps "
                        + (named ? other : "a prefix of another namespace") + " on " + cluster.described()
                        + (named
                                ? "; if this policy replaces that one, keep the prefix and delete that policy, because"
                                        + " another prefix leaves the stored values and jobs behind. Otherwise, "
                                : "; ")
                        + "neither prefix may start with the other, so use one such as \""
                        + policy.id().namespace() + "-" + policy.id().name() + ":\"");
    }

    /** A policy that the cluster does not admit must not be able to reserve prefixes on it. */
    private static boolean isAdmitted(Policy other, List<KeyClaim> open, WorkloadInputs inputs) {
        return KeyPrefixes.collision(open, other)
                .map(inputs.clusters()::get)
                .map(cluster -> inputs.admits(cluster, other.id().namespace())
                        && cluster.allowsPrefix(
                                other.id().namespace(), other.options().keyPrefix()))
                .orElse(false);
    }

    private static List<String> warnings(Policy policy, WorkloadInputs inputs) {
        List<String> warnings = new ArrayList<>(ServerRequirements.warnings(policy, inputs));
        policy.clusters()
                .forEach(id -> warnings.addAll(
                        ScriptRequirements.warnings(policy, inputs.clusters().get(id))));
        warnings.addAll(RecoveryRisks.warnings(policy, inputs));
        for (ClusterUse use : policy.uses()) {
            ClusterFacts cluster = inputs.clusters().get(use.cluster());
            if (use.purpose() == Purpose.LIMIT
                    && cluster.evicts()
                    && !ServerRequirements.isQuota(
                            policy.part().limits().get(use.field().substring("spec.limits.".length())))) {
                warnings.add(use.field() + ": " + use.cluster().described() + " has memory policy "
                        + cluster.server().evictionPolicy()
                        + " and may evict counters when full; for exact limits, use noeviction"
                        + (cluster.id().kind() == ClusterKind.RedisCluster ? " and evictCachedValues" : ""));
            }
        }
        policy.part().limits().forEach((name, limit) -> {
            Map.Entry<String, Long> largest = largestRate(limit);
            if (limit.algorithm() == LimitEntry.Algorithm.SlidingWindowLog && largest.getValue() > LARGE_LOG) {
                warnings.add("spec.limits." + name + "." + largest.getKey()
                        + ": SlidingWindowLog stores every request, using up to "
                        + LimitArithmetic.logMemory(largest.getValue())
                        + " of memory per subject; SlidingWindowCounter needs only a few bytes");
            }
        });
        return warnings;
    }

    /** Returns the field and the value of the largest rate among the default, the plans and the overrides. */
    private static Map.Entry<String, Long> largestRate(LimitEntry limit) {
        List<Map.Entry<String, Long>> rates = new ArrayList<>();
        rates.add(Map.entry("rate.limit", limit.rate().limit()));
        if (limit.plans() != null) {
            limit.plans().rates().forEach(plan -> rates.add(Map.entry("plans.rates", plan.limit())));
        }
        limit.overrides().stream()
                .filter(override -> override.limit() != null)
                .forEach(override -> rates.add(Map.entry("overrides", override.limit())));
        return Collections.max(rates, Map.Entry.comparingByValue());
    }
}
