package io.redtier.compiler.rules;

import io.redtier.crds.conditions.PolicyConditions.Accepted;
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

    /** Bounds the cost of looking up a long key. Its start finds all candidates. */
    private static final int LOOKUP_LENGTH = 64;

    private final Map<Workload, Set<KeyClaim>> held = new HashMap<>();
    private final PrefixIndex<Workload> holders = new PrefixIndex<>();

    /** The prefixes that the user of a workload may be able to access on some Redis node, whether it owns them or not. */
    private final PrefixIndex<Workload> permitted = new PrefixIndex<>();

    /** The claims that wait only for a revocation. */
    private final Map<Workload, List<KeyClaim>> waiting = new HashMap<>();

    /** Decides about a workload. What that gives to its policies is theirs from now on, besides what they have. */
    public synchronized Resolution decide(WorkloadInputs inputs) {
        List<KeyClaim> claims = new ArrayList<>(near(inputs.policies()));
        claims.addAll(copied(inputs));
        Workload workload = inputs.workload();
        Resolution resolution = DocumentCompiler.compile(
                inputs.keepingPublished(claim -> mayKeep(claim, inputs)), claims, claim -> isExposed(workload, claim));
        List<KeyClaim> postponed = resolution.decided(inputs.policies()).stream()
                .filter(policy ->
                        resolution.decisions().get(policy.id()).acceptance().reason()
                                == Accepted.WAITING_FOR_REVOCATION)
                .flatMap(policy -> policy.keyClaims().stream())
                .toList();
        waiting.compute(workload, (same, before) -> postponed.isEmpty() ? null : postponed);
        Set<KeyClaim> given = resolution.document().map(KeyClaim::of).orElse(Set.of()).stream()
                // Nobody gets keys on a RedisCluster that does not exist.
                .filter(claim -> inputs.clusters().containsKey(claim.cluster()))
                .collect(Collectors.toSet());
        add(inputs.workload(), given);
        return resolution;
    }

    /** The earlier version of a rejected policy may come from a ConfigMap, so it gets nothing that a new policy would not. */
    private boolean mayKeep(KeyClaim claim, WorkloadInputs inputs) {
        ClusterFacts cluster = inputs.clusters().get(claim.cluster());
        return cluster == null
                || (cluster.allowsPrefix(inputs.workload().namespace(), claim.prefix())
                        && !isExposed(inputs.workload(), claim));
    }

    /** Returns whether a claim is new, and another namespace can access some of its keys. */
    private boolean isExposed(Workload workload, KeyClaim claim) {
        return !holds(workload, claim.cluster(), claim.prefix())
                && (hasOtherNamespace(permitted, workload, claim) || hasOtherNamespace(holders, workload, claim));
    }

    private static boolean hasOtherNamespace(PrefixIndex<Workload> index, Workload workload, KeyClaim claim) {
        return index.overlapping(claim).stream()
                .anyMatch(other -> !other.namespace().equals(workload.namespace()));
    }

    private boolean holds(Workload workload, ClusterId cluster, String key) {
        return held.getOrDefault(workload, Set.of()).stream()
                .anyMatch(claim -> claim.cluster().equals(cluster) && key.startsWith(claim.prefix()));
    }

    /** Returns whether a key has a prefix that a policy of the namespace owns. */
    public synchronized boolean owns(String namespace, ClusterId cluster, String key) {
        return holders
                .overlapping(KeyClaim.unowned(cluster, key.substring(0, Math.min(key.length(), LOOKUP_LENGTH))))
                .stream()
                .anyMatch(workload -> workload.namespace().equals(namespace) && holds(workload, cluster, key));
    }

    /** Notes that the user of a workload may be able to access a prefix, which no other namespace gets meanwhile. */
    public synchronized void permitted(Workload workload, ClusterId cluster, String prefix) {
        permitted.add(KeyClaim.unowned(cluster, prefix), workload);
    }

    /** Notes that no Redis node lets the user of a workload access a prefix any more. */
    public synchronized void revoked(Workload workload, ClusterId cluster, String prefix) {
        permitted.remove(KeyClaim.unowned(cluster, prefix), workload);
    }

    /** Returns whether a workload no longer owns a prefix, and another namespace owns or waits for some of its keys. */
    public synchronized boolean hasNextOwner(Workload workload, ClusterId cluster, String prefix) {
        KeyClaim keys = KeyClaim.unowned(cluster, prefix);
        return !holds(workload, cluster, prefix)
                && (hasOtherNamespace(holders, workload, keys)
                        || waiting.entrySet().stream()
                                .anyMatch(other -> !other.getKey().namespace().equals(workload.namespace())
                                        && other.getValue().stream().anyMatch(keys::collidesWith)));
    }

    /** Returns the document without the entries whose keys its workload does not own. */
    public PolicyDocument ownedPart(PolicyDocument document) {
        return DocumentClaims.retain(document, grantedTo(document.workload())::contains);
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
        return holders.overlapping(KeyClaim.unowned(cluster, ""));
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
