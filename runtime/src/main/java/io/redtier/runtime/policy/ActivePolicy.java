package io.redtier.runtime.policy;

import io.redtier.runtime.UnknownPolicyException;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.data.PrefixedData;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The policy document in force, with the connections of its clusters. Immutable, so that a call sees one consistent
 * policy.
 *
 * @param document    the document, or null before the first
 * @param connections by cluster name, one for each cluster of the document that is not an alias
 * @param previousConnections by cluster name, one for each other cluster with an open previous location
 */
public record ActivePolicy(
        PolicyDocument document,
        Map<String, RedisConnection> connections,
        Map<String, RedisConnection> previousConnections) {
    static final ActivePolicy NONE = new ActivePolicy(null, Map.of(), Map.of());

    /** @throws UnknownPolicyException naming the known ones */
    public CacheEntry cache(String name) {
        return find("cache", name, document == null ? Map.of() : document.caches());
    }

    /** @throws UnknownPolicyException naming the known ones */
    public LockEntry lock(String name) {
        return find("lock", name, document == null ? Map.of() : document.locks());
    }

    /** @throws UnknownPolicyException naming the known ones */
    public QueueEntry queue(String name) {
        return find("queue", name, document == null ? Map.of() : document.queues());
    }

    /** @throws UnknownPolicyException naming the known ones */
    public LimitEntry limit(String name) {
        return find("limit", name, limits());
    }

    /** All limits by name. */
    public Map<String, LimitEntry> limits() {
        return document == null ? Collections.emptyMap() : document.limits();
    }

    /** A prefix under which the workload may write keys on a cluster; null if nothing of the document is there. */
    String keyPrefix(String cluster) {
        return Stream.of(
                        document.locks().values().stream()
                                .filter(lock -> lock.cluster().equals(cluster))
                                .map(LockEntry::keyPrefix),
                        document.queues().values().stream()
                                .filter(queue -> queue.cluster().equals(cluster))
                                .map(QueueEntry::keyPrefix),
                        document.caches().values().stream()
                                .filter(cache -> cache.cluster().equals(cluster))
                                .map(CacheEntry::keyPrefix))
                .flatMap(prefixes -> prefixes)
                .findFirst()
                .orElse(null);
    }

    /** The connection of a cluster that the document names. */
    public RedisConnection redis(String cluster) {
        return connections.get(cluster);
    }

    /** Returns the connection of an open previous location. */
    public RedisConnection redisOf(PreviousLocation location) {
        return connections.getOrDefault(location.cluster(), previousConnections.get(location.cluster()));
    }

    /** Returns the previous locations of an entry, the oldest first. */
    public List<PreviousLocation> previousLocations(PreviousLocation.Kind kind, String name) {
        return document == null || document.previousLocations().isEmpty()
                ? List.of()
                : document.previousLocations().stream()
                        .filter(location ->
                                location.kind() == kind && location.name().equals(name))
                        .toList();
    }

    /**
     * Where the data of a CachePolicy lives: the one cluster and prefix of its caches, locks and queues.
     *
     * @param policy {@code <namespace>/<name>}, or the name alone, since policies are in the namespace of their
     *               workload; null: the only one that the document has
     * @throws UnknownPolicyException if the document has no such CachePolicy
     * @throws IllegalStateException  if there are several to choose of
     */
    public PrefixedData.Place place(String policy) {
        Map<String, Set<PrefixedData.Place>> places = new TreeMap<>();
        if (document != null) {
            document.caches()
                    .values()
                    .forEach(cache -> add(places, cache.policy(), cache.cluster(), cache.keyPrefix()));
            document.locks().values().forEach(lock -> add(places, lock.policy(), lock.cluster(), lock.keyPrefix()));
            document.queues()
                    .values()
                    .forEach(queue -> add(places, queue.policy(), queue.cluster(), queue.keyPrefix()));
            // A prefix-only policy for another client of the workload must not make an unnamed choice ambiguous.
            if (policy != null || places.isEmpty()) {
                document.prefixes().forEach((name, prefix) -> add(places, name, prefix.cluster(), prefix.keyPrefix()));
            }
        }
        String chosen = policy == null && places.size() == 1
                ? places.keySet().iterator().next()
                : fullName(policy);
        if (chosen == null || !places.containsKey(chosen)) {
            throw new UnknownPolicyException(
                    "CachePolicy", chosen == null ? "<the only one>" : chosen, places.keySet());
        }
        if (places.get(chosen).size() > 1) {
            throw new IllegalStateException(
                    "CachePolicy " + chosen + " uses several Redis clusters, so redis() cannot choose"
                            + " one; use a separate policy for each Redis cluster");
        }
        return places.get(chosen).iterator().next();
    }

    private String fullName(String policy) {
        return policy == null || policy.contains("/") || document == null
                ? policy
                : document.workload().namespace() + "/" + policy;
    }

    private void add(Map<String, Set<PrefixedData.Place>> places, String policy, String cluster, String keyPrefix) {
        places.computeIfAbsent(policy, name -> new HashSet<>()).add(new PrefixedData.Place(redis(cluster), keyPrefix));
    }

    private static <E> E find(String kind, String name, Map<String, E> entries) {
        E entry = entries.get(name);
        if (entry == null) {
            throw new UnknownPolicyException(kind, name, entries.keySet());
        }
        return entry;
    }
}
