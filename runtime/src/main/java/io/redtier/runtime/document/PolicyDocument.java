package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The policy of one workload, as the operator publishes it for the runtime. Immutable; entries are sorted by
 * name. Instances built in code are checked when they are written, see {@link PolicyDocuments#write}.
 *
 * @param schemaVersion {@value #SCHEMA_VERSION}
 * @param generation    0 or above; grows by one with each change of {@code revision}: the highest one wins
 * @param revision      hash of the content, see {@link PolicyDocuments#revisionOf}
 * @param workload      the workload
 * @param clusters      Redis clusters by {@code <namespace>/<name>}
 * @param caches        caches by name
 * @param locks         locks by name
 * @param queues        queues by name
 * @param limits        rate limits by name
 * @param gateway       the routes of a rate-limit service; null in the document of any other workload
 */
public record PolicyDocument(
        int schemaVersion,
        long generation,
        String revision,
        Workload workload,
        Map<String, ClusterEntry> clusters,
        Map<String, CacheEntry> caches,
        Map<String, LockEntry> locks,
        Map<String, QueueEntry> queues,
        Map<String, LimitEntry> limits,
        @JsonInclude(JsonInclude.Include.NON_NULL) GatewayEntry gateway) {

    /** The only schema version there is. */
    public static final int SCHEMA_VERSION = 1;

    /**
     * No higher generation is believed to be the operator's, so that there is always one above whatever somebody
     * writes. It counts from the ms since 1970.
     */
    public static final long HIGHEST_GENERATION = Long.MAX_VALUE / 2;

    public PolicyDocument {
        clusters = sorted(clusters);
        caches = sorted(caches);
        locks = sorted(locks);
        queues = sorted(queues);
        limits = sorted(limits);
    }

    /** Creates a document without routes. */
    public PolicyDocument(
            int schemaVersion,
            long generation,
            String revision,
            Workload workload,
            Map<String, ClusterEntry> clusters,
            Map<String, CacheEntry> caches,
            Map<String, LockEntry> locks,
            Map<String, QueueEntry> queues,
            Map<String, LimitEntry> limits) {
        this(schemaVersion, generation, revision, workload, clusters, caches, locks, queues, limits, null);
    }

    /**
     * A document of generation 0, without queues, whose revision is computed from its content.
     *
     * @param workload the workload
     * @param clusters Redis clusters by {@code <namespace>/<name>}
     * @param caches   caches by name
     * @param locks    locks by name
     * @param limits   rate limits by name
     */
    public static PolicyDocument of(
            Workload workload,
            Map<String, ClusterEntry> clusters,
            Map<String, CacheEntry> caches,
            Map<String, LockEntry> locks,
            Map<String, LimitEntry> limits) {
        return new PolicyDocument(SCHEMA_VERSION, 0, "", workload, clusters, caches, locks, Map.of(), limits)
                .withQueues(Map.of());
    }

    /** The same with other queues; its revision is computed from its content. */
    public PolicyDocument withQueues(Map<String, QueueEntry> newQueues) {
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion, generation, "", workload, clusters, caches, locks, newQueues, limits, gateway);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** Returns this document with other routes, and with the revision of the new content. */
    public PolicyDocument withGateway(GatewayEntry newGateway) {
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion, generation, "", workload, clusters, caches, locks, queues, limits, newGateway);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** The same content under another generation. */
    public PolicyDocument withGeneration(long newGeneration) {
        return new PolicyDocument(
                schemaVersion, newGeneration, revision, workload, clusters, caches, locks, queues, limits, gateway);
    }

    /**
     * Returns the names in {@link #clusters} that are aliases, each with the name that it stands for. An alias is a name that
     * no entry uses and whose connection equals that of a name in use. The operator adds an alias when policies move to a
     * copy of their Redis, so that work in progress continues on the copy.
     */
    public Map<String, String> clusterAliases() {
        if (clusters.size() < 2) {
            return Map.of();
        }
        Set<String> used = new TreeSet<>();
        caches.values().forEach(cache -> used.add(cache.cluster()));
        locks.values().forEach(lock -> used.add(lock.cluster()));
        queues.values().forEach(queue -> used.add(queue.cluster()));
        limits.values().forEach(limit -> used.add(limit.cluster()));
        Map<String, String> aliases = new TreeMap<>();
        clusters.forEach((name, connection) -> {
            if (!used.contains(name)) {
                used.stream()
                        .filter(other -> connection.equals(clusters.get(other)))
                        .findFirst()
                        .ifPresent(other -> aliases.put(name, other));
            }
        });
        return aliases;
    }

    PolicyDocument withRevision(String newRevision) {
        return new PolicyDocument(
                schemaVersion, generation, newRevision, workload, clusters, caches, locks, queues, limits, gateway);
    }

    private static <V> Map<String, V> sorted(Map<String, V> entries) {
        return Collections.unmodifiableMap(new TreeMap<>(entries));
    }
}
