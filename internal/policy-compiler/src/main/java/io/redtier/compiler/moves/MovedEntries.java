package io.redtier.compiler.moves;

import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.runtime.Lock;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the previous locations of a workload's queues, write-behind caches and locks. Pure. */
public final class MovedEntries {
    private MovedEntries() {}

    /** Returns the locations that entries leave with the next document. The work of a migration is already in its copy. */
    public static List<PreviousLocation> between(
            PolicyDocument before, PolicyDocument next, WorkloadInputs inputs, Instant now) {
        Map<String, String> aliases = next.clusterAliases();
        return locations(before, now).stream()
                .filter(location -> target(location, next).isPresent()
                        && !aliases.containsKey(location.cluster())
                        && !returnsToSource(location, next, inputs))
                .toList();
    }

    /** Returns the current and previous locations whose backlog the next document neither uses nor finishes. */
    public static List<PreviousLocation> removed(PolicyDocument before, PolicyDocument next, Instant now) {
        return Stream.concat(locations(before, now).stream(), before.previousLocations().stream())
                .filter(location -> location.open() && location.kind() != PreviousLocation.Kind.Lock)
                .filter(location -> claim(location.kind(), location.name(), next)
                        .filter(current -> current.policy().equals(location.policy()))
                        .isEmpty())
                .toList();
    }

    private static List<PreviousLocation> locations(PolicyDocument document, Instant now) {
        PreviousLocation.Move move = new PreviousLocation.Move(document.generation(), now.toEpochMilli(), 0);
        List<PreviousLocation> all = new ArrayList<>();
        for (PreviousLocation.Kind kind : PreviousLocation.Kind.values()) {
            for (String name : names(kind, document)) {
                KeyClaim from = claim(kind, name, document).orElseThrow();
                String cluster = from.cluster().text();
                all.add(new PreviousLocation(
                        kind,
                        name,
                        from.policy(),
                        cluster,
                        from.prefix(),
                        document.clusters().get(cluster),
                        move));
            }
        }
        return all;
    }

    /** Returns where a policy's spec puts the queue or write-behind cache with the name of this location's entry. */
    public static Optional<KeyClaim> declared(PreviousLocation location, Policy policy) {
        PolicyPart part = policy.part();
        return location.kind() == PreviousLocation.Kind.Queue
                ? Optional.ofNullable(part.queues().get(location.name())).map(MovedEntries::claim)
                : Optional.ofNullable(part.caches().get(location.name()))
                        .filter(cache -> cache.strategy() == CacheEntry.Strategy.WriteBehind)
                        .map(MovedEntries::claim);
    }

    /** Returns where the entry is now; empty if its policy no longer has the entry, or the entry is in this location. */
    public static Optional<KeyClaim> target(PreviousLocation location, PolicyDocument document) {
        return claim(location.kind(), location.name(), document)
                .filter(current ->
                        current.policy().equals(location.policy()) && !current.equals(KeyClaim.ofLocation(location)));
    }

    /**
     * Returns the Redis of a location if the workload may still use the location.
     *
     * @param granted the workload's key prefixes. A previous location only prolongs a claim, and never creates one
     */
    public static Optional<ClusterFacts> accessible(
            PreviousLocation location, PolicyDocument next, WorkloadInputs inputs, Set<KeyClaim> granted) {
        KeyClaim claim = KeyClaim.ofLocation(location);
        return Optional.ofNullable(inputs.clusters().get(claim.cluster()))
                .filter(cluster -> granted.contains(claim)
                        && inputs.admits(cluster, inputs.workload().namespace())
                        && cluster.allowsPrefix(inputs.workload().namespace(), claim.prefix())
                        && !next.clusterAliases().containsKey(location.cluster()));
    }

    /** Returns the entry whose backlog is in a location. A lock has no backlog. */
    public static PolicyPart partAt(PreviousLocation location, PolicyPart current) {
        String name = location.name();
        return switch (location.kind()) {
            case Queue ->
                new PolicyPart(
                        Map.of(),
                        Map.of(),
                        Map.of(name, location.queue(current.queues().get(name))),
                        Map.of());
            case WriteBehind ->
                new PolicyPart(Map.of(name, location.cache(current.caches().get(name))), Map.of(), Map.of(), Map.of());
            case Lock -> PolicyPart.EMPTY;
        };
    }

    private static boolean returnsToSource(PreviousLocation location, PolicyDocument next, WorkloadInputs inputs) {
        ClusterFacts left = inputs.clusters().get(ClusterId.parse(location.cluster()));
        return left != null
                && left.source() != null
                && target(location, next)
                        .equals(Optional.of(
                                KeyClaim.ofLocation(location).on(left.source().id())));
    }

    private static Collection<String> names(PreviousLocation.Kind kind, PolicyDocument document) {
        return switch (kind) {
            case Queue -> document.queues().keySet();
            case Lock -> document.locks().keySet();
            case WriteBehind ->
                document.caches().keySet().stream()
                        .filter(name -> document.caches().get(name).strategy() == CacheEntry.Strategy.WriteBehind)
                        .toList();
        };
    }

    private static Optional<KeyClaim> claim(PreviousLocation.Kind kind, String name, PolicyDocument document) {
        return switch (kind) {
            case Queue -> Optional.ofNullable(document.queues().get(name)).map(MovedEntries::claim);
            case Lock ->
                Optional.ofNullable(document.locks().get(name))
                        .map(lock -> new KeyClaim(lock.policy(), ClusterId.parse(lock.cluster()), lock.keyPrefix()));
            case WriteBehind -> Optional.ofNullable(document.caches().get(name)).map(MovedEntries::claim);
        };
    }

    private static KeyClaim claim(QueueEntry queue) {
        return new KeyClaim(queue.policy(), ClusterId.parse(queue.cluster()), queue.keyPrefix());
    }

    private static KeyClaim claim(CacheEntry cache) {
        return new KeyClaim(cache.policy(), ClusterId.parse(cache.cluster()), cache.keyPrefix());
    }
}
