package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.StatefulPolicies;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.document.Workload;
import jakarta.inject.Singleton;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the policies that the eviction of keys would harm. Thread-safe. */
@Singleton
final class WatchedStatefulPolicies implements StatefulPolicies {

    private final PolicyWatch watch;

    WatchedStatefulPolicies(PolicyWatch watch) {
        this.watch = watch;
    }

    @Override
    public OptionalLong countOn(RedisCluster cluster) {
        ClusterId id = ClusterId.of(cluster);
        return watch.isComplete()
                ? OptionalLong.of(watch.policies().stream()
                        .filter(policy -> policy.uses().stream()
                                .anyMatch(use -> use.cluster().equals(id)
                                        && use.purpose() != Purpose.DEFAULT
                                        && use.purpose() != Purpose.CACHE))
                        .count())
                : OptionalLong.empty();
    }

    /**
     * Reads the published documents, because a rejected policy keeps its earlier entries in effect. Finds them by the owners
     * of key prefixes, which are known before a document is written, whereas an informer receives it later.
     */
    @Override
    public OptionalLong workloadsNeedingAllKeys(RedisCluster cluster) {
        if (!watch.isComplete()) {
            return OptionalLong.empty();
        }
        ClusterId id = ClusterId.of(cluster);
        Set<Workload> workloads = watch.keyOwnership().workloadsOn(id);
        if (workloads.stream().map(Workload::namespace).anyMatch(watch::isHidden)) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(workloads.stream()
                .flatMap(workload -> PublishedDocuments.load(workload, watch).stream())
                .filter(published -> withKeysToKeep(published.document()).anyMatch(id.text()::equals))
                .count());
    }

    /** Returns the Redis of each entry whose keys must not be evicted. */
    private static Stream<String> withKeysToKeep(PolicyDocument document) {
        return Stream.of(
                        document.locks().values().stream().map(LockEntry::cluster),
                        document.queues().values().stream().map(QueueEntry::cluster),
                        document.caches().values().stream()
                                .filter(CacheEntry::holdsOnlyCopy)
                                .map(CacheEntry::cluster),
                        document.previousLocations().stream().map(PreviousLocation::cluster))
                .flatMap(clusters -> clusters);
    }
}
