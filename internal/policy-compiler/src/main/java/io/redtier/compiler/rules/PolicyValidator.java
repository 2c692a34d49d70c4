package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.values.LimitArithmetic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Validates a policy, as far as that does not depend on its workload. Pure and thread-safe. */
final class PolicyValidator {

    /** From here on the memory of a sliding window log is worth a word. */
    private static final long LARGE_LOG = 10_000;

    private static final String UNWRITTEN = "pending write-behind changes";

    private PolicyValidator() {}

    /** The first thing that is in the policy's way, or accepted. */
    static Acceptance validate(Policy policy, WorkloadInputs inputs, Collection<KeyClaim> held) {
        if (!policy.validation().errors().isEmpty()) {
            return Acceptance.rejected(
                    policy.validation().refusal(),
                    Listing.clauses(policy.validation().errors()));
        }
        return first(policy, use -> missing(use, policy, inputs))
                .or(() -> first(policy, use -> forbidden(use, policy, inputs)))
                .or(() -> prefixNotAllowed(policy, inputs))
                .or(() -> first(policy, use -> unsafe(use, inputs)))
                .or(() -> ServerRequirements.rejection(policy, inputs))
                .or(() -> tooFewReplicas(policy, inputs))
                .or(() -> prefixHeld(policy, held))
                .or(() -> prefixTaken(policy, KeyPrefixes.open(policy, held), inputs))
                .orElseGet(() -> Acceptance.accepted(warnings(policy, inputs))
                        .recommending(EvictionAdvice.recommendations(policy, inputs)));
    }

    private static Optional<Acceptance> first(Policy policy, Function<ClusterUse, Optional<Acceptance>> rule) {
        return policy.uses().stream().map(rule).flatMap(Optional::stream).findFirst();
    }

    private static Optional<Acceptance> missing(ClusterUse use, Policy policy, WorkloadInputs inputs) {
        if (inputs.clusters().containsKey(use.cluster())) {
            return Optional.empty();
        }
        return Optional.of(
                use.cluster().namespace().equals(policy.id().namespace())
                        ? Acceptance.rejected(
                                Accepted.CLUSTER_NOT_FOUND,
                                use.field() + ": " + use.cluster().described()
                                        + " does not exist; create it, or reference an existing one (kubectl" + " get "
                                        + use.cluster().kind().name().toLowerCase(Locale.ROOT) + " -A)")
                        : notAdmitted(use, policy));
    }

    private static Optional<Acceptance> forbidden(ClusterUse use, Policy policy, WorkloadInputs inputs) {
        return inputs.admits(inputs.clusters().get(use.cluster()), policy.id().namespace())
                ? Optional.empty()
                : Optional.of(notAdmitted(use, policy));
    }

    /** The same whether there is one or not: what another namespace has is not for everybody to know. */
    private static Acceptance notAdmitted(ClusterUse use, Policy policy) {
        return Acceptance.rejected(
                Accepted.NOT_ALLOWED,
                use.field() + ": no " + use.cluster().described() + " allows policies from namespace "
                        + policy.id().namespace()
                        + "; ask its owner to allow the namespace in spec.access.allowedNamespaces, or"
                        + " reference one in this namespace");
    }

    private static Optional<Acceptance> unsafe(ClusterUse use, WorkloadInputs inputs) {
        ClusterFacts cluster = inputs.clusters().get(use.cluster());
        return switch (use.purpose()) {
            case LOCK -> evicts(use, cluster, "a held lock", "the lock");
            case ONLY_COPY -> evicts(use, cluster, "the only copy of a value", "the cache");
            case QUEUE ->
                evicts(use, cluster, "jobs", "the queue").or(() -> forgets(use, cluster, "jobs", "the queue"));
            case WRITE_BEHIND ->
                evicts(use, cluster, UNWRITTEN, "the cache").or(() -> forgets(use, cluster, UNWRITTEN, "the cache"));
            case DEFAULT, PREFIX, CACHE, LIMIT -> Optional.empty();
        };
    }

    private static Optional<Acceptance> evicts(ClusterUse use, ClusterFacts cluster, String what, String entry) {
        if (cluster.server().evictionPolicy() == null && !cluster.server().observed()) {
            return Optional.of(Acceptance.rejected(
                    Accepted.UNSAFE_EVICTION,
                    use.field() + ": " + use.cluster().described()
                            + " is unreachable, so it is unknown if it may evict " + what + "; see its conditions"));
        }
        return !cluster.evicts()
                ? Optional.empty()
                : Optional.of(Acceptance.rejected(
                        Accepted.UNSAFE_EVICTION,
                        use.field() + ": " + use.cluster().described() + " has memory policy "
                                + cluster.server().evictionPolicy() + " and may evict " + what
                                + "; " + EvictionAdvice.remedy(cluster.id(), entry)));
    }

    private static Optional<Acceptance> forgets(ClusterUse use, ClusterFacts cluster, String what, String entry) {
        boolean loses = Boolean.FALSE.equals(cluster.server().durable());
        if (loses && use.cluster().kind() == ClusterKind.ExternalRedis) {
            return Optional.of(Acceptance.rejected(
                    Accepted.UNSAFE_EVICTION,
                    use.field() + ": " + use.cluster().described() + " has no append-only file and loses " + what
                            + " when it restarts; set appendonly yes there, or set its spec.declared.durable to true"
                            + " if it is durable in another way, or point the clusterRef of " + entry
                            + " to a durable Redis"));
        }
        return !loses
                ? Optional.empty()
                : Optional.of(Acceptance.rejected(
                        Accepted.UNSAFE_EVICTION,
                        use.field() + ": " + use.cluster().described() + " loses " + what
                                + " when its pods restart; set clusterRef to one with persistence.mode AppendOnly and"
                                + " memory.policy noeviction; see docs/change-mode.md"));
    }

    private static Optional<Acceptance> tooFewReplicas(Policy policy, WorkloadInputs inputs) {
        for (Map.Entry<String, LockEntry> entry : new TreeMap<>(policy.part().locks()).entrySet()) {
            LockEntry lock = entry.getValue();
            ClusterFacts cluster = inputs.clusters().get(ClusterId.parse(lock.cluster()));
            if (lock.minReplicasAcked() > 0 && cluster.mode() == ClusterEntry.Mode.Cluster) {
                return Optional.of(Acceptance.rejected(
                        Accepted.INVALID,
                        "spec.locks." + entry.getKey() + ".minReplicasAcked: " + lock.minReplicasAcked()
                                + " is not supported on " + cluster.id().described()
                                + ", which is in Cluster mode; set it to 0, or use a RedisCluster in Sentinel"
                                + " mode"));
            }
            if (lock.minReplicasAcked() > cluster.server().replicas()) {
                return Optional.of(Acceptance.rejected(
                        Accepted.INVALID,
                        "spec.locks." + entry.getKey() + ".minReplicasAcked: " + lock.minReplicasAcked()
                                + " is more than the " + cluster.server().replicas() + " replicas of "
                                + cluster.id().described() + ", so the lock could never be acquired; set it to at most "
                                + cluster.server().replicas()
                                + (cluster.id().kind() == ClusterKind.RedisCluster
                                        ? ", or raise its spec.replicas"
                                        : ", or add replicas there")));
            }
        }
        return Optional.empty();
    }

    private static Optional<Acceptance> prefixNotAllowed(Policy policy, WorkloadInputs inputs) {
        return policy.keyClaims().stream()
                .map(claim -> inputs.clusters()
                        .get(claim.cluster())
                        .access()
                        .prefixes()
                        .rejection(claim, policy.id().namespace()))
                .flatMap(Optional::stream)
                .findFirst();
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

    private static Optional<Acceptance> prefixHeld(Policy policy, Collection<KeyClaim> held) {
        return KeyPrefixes.holderAgainst(policy, held)
                .map(holder -> conflicted(
                        policy,
                        holder.cluster(),
                        isOfNamespace(holder.policy(), policy),
                        "\"" + holder.prefix() + "\" of " + PolicyKind.CACHE.text() + " " + holder.policy()
                                + ", which is already using it"));
    }

    private static Optional<Acceptance> prefixTaken(Policy policy, List<KeyClaim> open, WorkloadInputs inputs) {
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
    private static Acceptance conflicted(Policy policy, ClusterId cluster, boolean named, String other) {
        return Acceptance.rejected(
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
