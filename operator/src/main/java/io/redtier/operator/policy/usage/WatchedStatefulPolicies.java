package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.compiler.rules.SafeKeeping;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.StatefulPolicies;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.operator.policy.watch.TenantAccess;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LockEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.document.Workload;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Counts the policies that the eviction of keys would harm. Thread-safe. */
@Singleton
final class WatchedStatefulPolicies implements StatefulPolicies {

    private static final Duration MAX_WATCH_DELAY = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(20);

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

    @Override
    public Optional<List<String>> workloadsNeedingAllKeys(RedisCluster cluster) {
        if (!watch.isComplete() || !awaitSpec(cluster)) {
            return Optional.empty();
        }
        ClusterId id = ClusterId.of(cluster);
        List<Workload> declaring = declaring(id);
        Set<Workload> owners = watch.keyOwnership().workloadsOn(id);
        if (owners.stream().map(Workload::namespace).anyMatch(watch::isHidden)) {
            return Optional.empty();
        }
        return Optional.of(Stream.concat(declaring.stream(), owners.stream().filter(owner -> isInEffect(owner, id)))
                .map(PublishedNames::text)
                .distinct()
                .sorted()
                .toList());
    }

    /** Waits until policies are checked against this spec. Until then, a new policy could be accepted for the earlier one. */
    private boolean awaitSpec(RedisCluster cluster) {
        long generation = cluster.getMetadata().getGeneration();
        long end = System.nanoTime() + MAX_WATCH_DELAY.toNanos();
        while (watch.cluster(ClusterId.of(cluster))
                .filter(seen -> seen.object().getMetadata().getGeneration() >= generation)
                .isEmpty()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return true;
    }

    /** Returns the workloads whose policies declare keys to keep. Their documents may be about to be published. */
    private List<Workload> declaring(ClusterId id) {
        return watch.policies().stream()
                .filter(policy -> policy.uses().stream()
                        .anyMatch(use -> use.cluster().equals(id) && SafeKeeping.needsNoEviction(use)))
                .filter(policy -> new TenantAccess(watch, policy.id().namespace()).allows(id))
                .flatMap(policy -> policy.targets().workloads().stream())
                .toList();
    }

    /** Reads the published document, because a rejected policy keeps its earlier entries in effect. */
    private boolean isInEffect(Workload workload, ClusterId id) {
        return PublishedDocuments.load(workload, watch)
                .filter(published -> withKeysToKeep(published.document()).anyMatch(id.text()::equals))
                .isPresent();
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
