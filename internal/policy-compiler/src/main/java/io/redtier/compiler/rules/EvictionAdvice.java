package io.redtier.compiler.rules;

import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.ClusterKind;
import io.redtier.runtime.document.CacheEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Recommends the memory settings with which caches can share a Redis with locks, limits and jobs. Pure. */
final class EvictionAdvice {

    static final String NO_EVICTION = "policy: noeviction and evictCachedValues: true in its spec.memory";

    private EvictionAdvice() {}

    /** Returns how to stop a Redis from evicting keys that must be kept. */
    static String remedy(ClusterId cluster, String entry) {
        return cluster.kind() == ClusterKind.RedisCluster
                ? "set " + NO_EVICTION + ", or change the clusterRef"
                : "set the policy to noeviction, or point the clusterRef of " + entry + " to a Redis with noeviction";
    }

    /** Returns one recommendation per RedisCluster on which nothing makes room for the policy's cached values. */
    static List<String> recommendations(Policy policy, WorkloadInputs inputs) {
        Map<ClusterId, String> recommendations = new LinkedHashMap<>();
        for (ClusterUse use : policy.uses()) {
            ClusterFacts cluster = inputs.clusters().get(use.cluster());
            if (isEvictable(policy, use)
                    && !cluster.evicts()
                    && cluster.server().evictCachedValues() == null) {
                recommendations.putIfAbsent(
                        use.cluster(),
                        use.field() + ": " + use.cluster().described()
                                + " caches no new values when it is full; set its spec.memory.evictCachedValues to true");
            }
        }
        return List.copyOf(recommendations.values());
    }

    private static boolean isEvictable(Policy policy, ClusterUse use) {
        if (use.purpose() != Purpose.CACHE) {
            return false;
        }
        CacheEntry cache = policy.part().caches().get(use.field().substring("spec.caches.".length()));
        return cache != null && cache.onRedisFailure().mode() != CacheEntry.OnRedisFailure.Mode.Fail;
    }
}
