package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.StatefulPolicies;
import io.redtier.operator.policy.watch.PolicyWatch;
import jakarta.inject.Singleton;
import java.util.OptionalLong;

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
}
