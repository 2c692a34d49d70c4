package io.redtier.operator;

import io.redtier.crds.rediscluster.RedisCluster;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Knows which policies keep more than cached values in a RedisCluster. */
public interface StatefulPolicies {

    /**
     * Returns how many policies keep locks, counters, jobs or pending changes in the RedisCluster; empty while the policies are
     * not known yet.
     */
    OptionalLong countOn(RedisCluster cluster);

    /**
     * Names the workloads that declare or still have locks, queues or caches with the only copy on the RedisCluster; empty
     * while the policies are not known yet, or the namespace of one of its workloads is inaccessible.
     */
    Optional<List<String>> workloadsNeedingAllKeys(RedisCluster cluster);
}
