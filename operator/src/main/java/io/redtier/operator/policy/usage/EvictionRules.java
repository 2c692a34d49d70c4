package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.crds.MemoryReserve;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.usage.UsageAdvice;
import io.redtier.operator.policy.model.DeclaredCache;
import io.redtier.operator.status.Brief;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.Owner;
import io.redtier.operator.usage.eviction.EvictableCache;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides where the operator may evict, and explains what it keeps. Pure. */
final class EvictionRules {

    private static final int MAX_ADVICE = 5;

    private EvictionRules() {}

    /** Returns whether a RedisCluster is a standby or a migration's copy. */
    static boolean followsSource(RedisCluster cluster) {
        ClusterFacts.Source source = ClusterFacts.of(cluster).source();
        return source != null && !source.promoted();
    }

    static boolean evicts(RedisCluster cluster) {
        MemorySpec memory = cluster.getSpec().getMemory();
        return memory != null
                && Boolean.TRUE.equals(memory.getEvictCachedValues())
                && !Boolean.TRUE.equals(cluster.getSpec().getPaused())
                && !cluster.isMarkedForDeletion()
                && !followsSource(cluster);
    }

    static int reservePercent(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getMemory())
                .map(MemorySpec::getReservePercent)
                .orElse(MemoryReserve.DEFAULT_PERCENT);
    }

    /** Returns the caches that a document declares without an only copy, and whose policy owns their keys. */
    static List<EvictableCache> reloadable(Collection<DeclaredCache> declared, KeyOwners owners) {
        return declared.stream()
                .filter(cache -> !cache.holdsOnlyCopy())
                .flatMap(cache -> Stream.ofNullable(owners.prefixes().get(cache.stem()))
                        .filter(owner -> owner.part() == Owner.Part.Cache
                                && owner.policy().source().equals(cache.entry().policy()))
                        .map(owner -> new EvictableCache(owner, cache.entry().keyPrefix())))
                .distinct()
                .sorted(Comparator.comparing(EvictableCache::stem))
                .toList();
    }

    /** Explains which of these caches an earlier declaration still protects. */
    static List<UsageAdvice> stillProtected(List<EvictableCache> caches, Map<String, Instant> ends) {
        return caches.stream()
                .filter(cache -> ends.containsKey(cache.stem()))
                .limit(MAX_ADVICE)
                .map(cache -> stillProtected(cache.owner(), ends.get(cache.stem())))
                .toList();
    }

    private static UsageAdvice stillProtected(Owner cache, Instant end) {
        UsageAdvice advice = new UsageAdvice();
        advice.setPolicy(cache.policy().source());
        advice.setCache(cache.name());
        advice.setFinding("Cache " + cache.name()
                + " is not evicted, because it may still hold values that were stored with Fail or WriteBehind.");
        advice.setAction(
                end.equals(Instant.MAX)
                        ? "Check that all instances run the current policy; see its condition Enforced."
                        : "Wait until these values have expired, at " + end.truncatedTo(ChronoUnit.SECONDS) + ".");
        return advice;
    }

    static UsageAdvice stalled(String problem) {
        UsageAdvice advice = new UsageAdvice();
        advice.setFinding("The operator cannot evict cached values: " + Brief.quote(problem) + ".");
        advice.setAction("Check the condition Ready, find the owners of the memory with kubectl redtier top -A, or"
                + " give Redis more memory.");
        return advice;
    }
}
