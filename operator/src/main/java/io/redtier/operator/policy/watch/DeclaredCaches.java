package io.redtier.operator.policy.watch;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.ClusterKind;
import io.redtier.operator.policy.model.DeclaredCache;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the caches that published documents declare on each RedisCluster. Remembers each declaration of an only copy until
 * that Redis has a record of it. Thread-safe.
 */
public final class DeclaredCaches {

    private final Map<Workload, Set<DeclaredCache>> byWorkload = new HashMap<>();
    private final Map<ClusterId, OnCluster> byCluster = new HashMap<>();

    /**
     * The caches of one RedisCluster. Immutable.
     *
     * @param unrecorded the declarations of only copies that have begun or ended since the last record
     * @param protectedStems the stems of the only copies in both sets
     */
    public record OnCluster(Set<DeclaredCache> current, Set<DeclaredCache> unrecorded, Set<String> protectedStems) {

        public static final OnCluster NONE = of(Set.of(), Set.of());

        public static OnCluster of(Set<DeclaredCache> current, Set<DeclaredCache> unrecorded) {
            return new OnCluster(
                    current,
                    unrecorded,
                    Stream.concat(current.stream(), unrecorded.stream())
                            .filter(DeclaredCache::holdsOnlyCopy)
                            .map(DeclaredCache::stem)
                            .collect(Collectors.toSet()));
        }
    }

    /** Protects the only copies of a document. Call it before any instance can load the document. */
    public synchronized void publishing(PolicyDocument document) {
        Set<DeclaredCache> caches = new HashSet<>(byWorkload.getOrDefault(document.workload(), Set.of()));
        caches(document).filter(DeclaredCache::holdsOnlyCopy).forEach(caches::add);
        replace(document.workload(), caches);
    }

    /** Replaces the caches of a workload with those of the document that is in effect. */
    synchronized void published(Workload workload, Optional<PolicyDocument> document) {
        replace(workload, document.stream().flatMap(DeclaredCaches::caches).collect(Collectors.toSet()));
    }

    /** Forgets declarations that Redis has a record of. */
    public synchronized void recorded(ClusterId cluster, Set<DeclaredCache> caches) {
        if (!caches.isEmpty()) {
            Set<DeclaredCache> rest = new HashSet<>(on(cluster).unrecorded());
            rest.removeAll(caches);
            put(cluster, OnCluster.of(on(cluster).current(), rest));
        }
    }

    public synchronized OnCluster on(ClusterId cluster) {
        return byCluster.getOrDefault(cluster, OnCluster.NONE);
    }

    public synchronized Set<ClusterId> clusters() {
        return Set.copyOf(byCluster.keySet());
    }

    /** Ends all declarations, because the next watch may not find their documents. */
    synchronized void clear() {
        List.copyOf(byWorkload.keySet()).forEach(workload -> replace(workload, Set.of()));
    }

    private void replace(Workload workload, Set<DeclaredCache> after) {
        Set<DeclaredCache> before = byWorkload.getOrDefault(workload, Set.of());
        byWorkload.compute(workload, (any, earlier) -> after.isEmpty() ? null : after);
        Stream.concat(before.stream(), after.stream())
                .filter(cache -> before.contains(cache) != after.contains(cache))
                .collect(Collectors.groupingBy(DeclaredCaches::cluster))
                .forEach((cluster, changed) -> {
                    Set<DeclaredCache> current = new HashSet<>(on(cluster).current());
                    changed.forEach(current::remove);
                    changed.stream().filter(after::contains).forEach(current::add);
                    Set<DeclaredCache> unrecorded = new HashSet<>(on(cluster).unrecorded());
                    changed.stream().filter(DeclaredCache::holdsOnlyCopy).forEach(unrecorded::add);
                    put(cluster, OnCluster.of(current, unrecorded));
                });
    }

    private void put(ClusterId cluster, OnCluster caches) {
        byCluster.compute(cluster, (any, earlier) -> caches.equals(OnCluster.NONE) ? null : caches);
    }

    private static Stream<DeclaredCache> caches(PolicyDocument document) {
        return document.caches().entrySet().stream()
                .map(cache ->
                        new DeclaredCache(document.workload(), document.generation(), cache.getKey(), cache.getValue()))
                .filter(cache -> cluster(cache).kind() == ClusterKind.RedisCluster);
    }

    private static ClusterId cluster(DeclaredCache cache) {
        return ClusterId.parse(cache.entry().cluster());
    }
}
