package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;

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
 * @param previousLocations where entries may have unfinished work, the oldest first
 * @param prefixes      the CachePolicies with only a key prefix, by {@code <namespace>/<name>}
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
        @JsonInclude(JsonInclude.Include.NON_NULL) GatewayEntry gateway,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PreviousLocation> previousLocations,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, PrefixEntry> prefixes) {

    /** The only schema version there is. */
    public static final int SCHEMA_VERSION = 1;

    /**
     * No higher generation is believed to be the operator's, so that there is always one above whatever somebody
     * writes. It counts from the ms since 1970.
     */
    public static final long HIGHEST_GENERATION = Long.MAX_VALUE / 2;

    /** Gains a parameter with each new setting. Applications use {@link #of}. */
    @ApiStatus.Internal
    public PolicyDocument {
        clusters = sorted(clusters);
        caches = sorted(caches);
        locks = sorted(locks);
        queues = sorted(queues);
        limits = sorted(limits);
        previousLocations = previousLocations == null ? List.of() : List.copyOf(previousLocations);
        prefixes = prefixes == null ? Map.of() : sorted(prefixes);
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
        return new PolicyDocument(
                        SCHEMA_VERSION,
                        0,
                        "",
                        workload,
                        clusters,
                        caches,
                        locks,
                        Map.of(),
                        limits,
                        null,
                        List.of(),
                        Map.of())
                .withQueues(Map.of());
    }

    /** The same with other queues; its revision is computed from its content. */
    public PolicyDocument withQueues(Map<String, QueueEntry> newQueues) {
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion,
                generation,
                "",
                workload,
                clusters,
                caches,
                locks,
                newQueues,
                limits,
                gateway,
                previousLocations,
                prefixes);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** Returns this document with other routes, and with the revision of the new content. */
    public PolicyDocument withGateway(GatewayEntry newGateway) {
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion,
                generation,
                "",
                workload,
                clusters,
                caches,
                locks,
                queues,
                limits,
                newGateway,
                previousLocations,
                prefixes);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** Returns this document with other previous locations, and with the revision of the new content. */
    public PolicyDocument withPreviousLocations(List<PreviousLocation> locations) {
        if (locations.equals(previousLocations)) {
            return this;
        }
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion,
                generation,
                "",
                workload,
                clusters,
                caches,
                locks,
                queues,
                limits,
                gateway,
                locations,
                prefixes);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** Returns this document with other prefix-only policies, and with the revision of the new content. */
    public PolicyDocument withPrefixes(Map<String, PrefixEntry> newPrefixes) {
        if (newPrefixes.equals(prefixes)) {
            return this;
        }
        PolicyDocument unnamed = new PolicyDocument(
                schemaVersion,
                generation,
                "",
                workload,
                clusters,
                caches,
                locks,
                queues,
                limits,
                gateway,
                previousLocations,
                newPrefixes);
        return unnamed.withRevision(PolicyDocuments.revisionOf(unnamed));
    }

    /** The same content under another generation. */
    public PolicyDocument withGeneration(long newGeneration) {
        return new PolicyDocument(
                schemaVersion,
                newGeneration,
                revision,
                workload,
                clusters,
                caches,
                locks,
                queues,
                limits,
                gateway,
                previousLocations,
                prefixes);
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
        prefixes.values().forEach(prefix -> used.add(prefix.cluster()));
        Map<String, String> aliases = new TreeMap<>();
        clusters.forEach((name, connection) -> {
            if (!used.contains(name)) {
                used.stream()
                        .filter(other -> connection.connectsLike(clusters.get(other)))
                        .findFirst()
                        .ifPresent(other -> aliases.put(name, other));
            }
        });
        return aliases;
    }

    PolicyDocument withRevision(String newRevision) {
        return new PolicyDocument(
                schemaVersion,
                generation,
                newRevision,
                workload,
                clusters,
                caches,
                locks,
                queues,
                limits,
                gateway,
                previousLocations,
                prefixes);
    }

    private static <V> Map<String, V> sorted(Map<String, V> entries) {
        return Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /**
     * Where an entry was before its policy changed the key prefix or the Redis.
     *
     * @param name the name of the queue, cache or lock
     * @param policy source policy, {@code <namespace>/<name>}
     * @param cluster the Redis, which {@code clusters} lists only if a current entry uses it
     * @param connection how to reach the Redis
     */
    public record PreviousLocation(
            Kind kind,
            String name,
            String policy,
            String cluster,
            String keyPrefix,
            ClusterEntry connection,
            Move move) {
        /** The kinds of entries that can have unfinished work. */
        public enum Kind {
            Queue,
            WriteBehind,
            Lock
        }

        /**
         * The progress of a move. Times are in ms since 1970.
         *
         * @param lastGeneration the last generation in which the location was current
         * @param closedAt when the operator told instances to stop using the location; 0 until then
         */
        public record Move(long lastGeneration, long startedAt, long closedAt) {}

        /** Returns whether instances finish the work in this location. */
        public boolean open() {
            return move.closedAt() == 0;
        }

        /** Returns whether this location has the given Redis and key prefix. */
        public boolean isAt(String otherCluster, String otherKeyPrefix) {
            return cluster.equals(otherCluster) && keyPrefix.equals(otherKeyPrefix);
        }

        /** Returns this location with another connection and progress. */
        public PreviousLocation with(ClusterEntry newConnection, Move newMove) {
            return new PreviousLocation(kind, name, policy, cluster, keyPrefix, newConnection, newMove);
        }

        /** Returns a queue in this location, with the current settings. */
        public QueueEntry queue(QueueEntry current) {
            return new QueueEntry(
                    cluster,
                    policy,
                    keyPrefix,
                    current.workers(),
                    current.maxAttempts(),
                    current.backoff(),
                    current.visibilityTimeout(),
                    current.keepCompleted(),
                    current.maxDeadLetters(),
                    current.paused(),
                    current.rate(),
                    current.timeout());
        }

        /** Returns a cache in this location, with the current settings for pending changes. */
        public CacheEntry cache(CacheEntry current) {
            return CacheEntry.builder(cluster, keyPrefix, current.ttl())
                    .policy(policy)
                    .strategy(current.strategy())
                    .storage(current.storage())
                    .writeBehind(current.writeBehind())
                    .build();
        }
    }
}
