package io.redtier.compiler.rules;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Owners of key prefixes, by the documents in force of all workloads. Decisions are made here one at a time: two
 * workloads that are published at once could give one prefix to two policies otherwise. Thread-safe.
 */
public final class KeyPrefixOwnership {

    private final Map<Workload, Set<KeyClaim>> held = new HashMap<>();
    private final PrefixIndex<Workload> holders = new PrefixIndex<>();

    /** Decides about a workload. What that gives to its policies is theirs from now on, besides what they have. */
    public synchronized Resolution decide(WorkloadInputs inputs) {
        List<KeyClaim> claims = new ArrayList<>(near(inputs.policies()));
        claims.addAll(copied(inputs));
        Resolution resolution = DocumentCompiler.compile(inputs, claims);
        Set<KeyClaim> given = resolution.document().map(KeyClaim::of).orElse(Set.of()).stream()
                // Nobody gets keys on a RedisCluster that does not exist.
                .filter(claim -> inputs.clusters().containsKey(claim.cluster()))
                .collect(Collectors.toSet());
        add(inputs.workload(), given);
        return resolution;
    }

    /** Notes what the policies of a workload have by what was published before this operator acted. */
    public synchronized void recall(Workload workload, Set<KeyClaim> claims) {
        replace(workload, claims);
    }

    /**
     * Notes that a document is in force for a workload, and nothing else. Keys that it names and nobody has given to
     * its policies are not theirs for that.
     *
     * @return what its policies have no longer
     */
    public synchronized Set<KeyClaim> published(Workload workload, Optional<PolicyDocument> document) {
        Set<KeyClaim> now = new LinkedHashSet<>(document.map(KeyClaim::of).orElse(Set.of()));
        now.retainAll(held.getOrDefault(workload, Set.of()));
        return replace(workload, now);
    }

    /** Returns the key prefixes that policies have, on any Redis. */
    public synchronized Set<KeyClaim> granted() {
        return held.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Returns the key prefixes that the policies of a workload have. */
    public synchronized Set<KeyClaim> grantedTo(Workload workload) {
        return Set.copyOf(held.getOrDefault(workload, Set.of()));
    }

    /** Returns the workloads that have a key prefix on a Redis. */
    public synchronized Set<Workload> workloadsOn(ClusterId cluster) {
        return holders.overlapping(new KeyClaim("", cluster, ""));
    }

    private Set<KeyClaim> replace(Workload workload, Set<KeyClaim> now) {
        Set<KeyClaim> released = new LinkedHashSet<>(held.getOrDefault(workload, Set.of()));
        released.forEach(claim -> holders.remove(claim, workload));
        held.remove(workload);
        add(workload, now);
        released.removeAll(now);
        return released;
    }

    private void add(Workload workload, Set<KeyClaim> claims) {
        claims.forEach(claim -> {
            held.computeIfAbsent(workload, any -> new HashSet<>()).add(claim);
            holders.add(claim, workload);
        });
    }

    /** Returns the claims on sources as claims on their copies, which contain the same keys. */
    private List<KeyClaim> copied(WorkloadInputs inputs) {
        List<KeyClaim> claims = new ArrayList<>();
        inputs.policies().stream()
                .flatMap(policy -> policy.keyClaims().stream())
                .forEach(wanted -> {
                    ClusterFacts copy = inputs.clusters().get(wanted.cluster());
                    if (copy != null && copy.source() != null) {
                        ClusterId source = copy.source().id();
                        holders.overlapping(wanted.on(source)).stream()
                                .flatMap(workload -> held.get(workload).stream())
                                .filter(claim -> claim.cluster().equals(source))
                                .forEach(claim -> claims.add(claim.on(copy.id())));
                    }
                });
        return claims;
    }

    /** What may be in the way of these policies, or is theirs already; there may be more. */
    private List<KeyClaim> near(Collection<Policy> policies) {
        return policies.stream()
                .flatMap(policy -> policy.keyClaims().stream())
                .flatMap(claim -> holders.overlapping(claim).stream())
                .distinct()
                .flatMap(workload -> held.get(workload).stream())
                .toList();
    }
}
