package io.redtier.operator.policy.usage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.compiler.rules.ClusterFacts.NamespaceAccess;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.CacheStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.rediscluster.AutoscalingSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.externalredis.ManagedServers;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.usage.Advisor;
import io.redtier.operator.usage.Budgets;
import io.redtier.operator.usage.ClusterSampler.Primaries;
import io.redtier.operator.usage.NodeSampler;
import io.redtier.operator.usage.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A RedisCluster or an ExternalRedis that policies reference.
 *
 * @param policies those that it allows
 */
record SampledRedis(HasMetadata object, List<Policy> policies) {

    private static final String SKIP = "redtier.io/skip-usage-sampling";

    /** The autoscaler counts the commands of sampling too, so they stay within 2% of its target. */
    private static final int TARGET_PER_KEY = 50;

    private static final int MIN_KEYS_PER_SECOND = 10;

    static SampledRedis of(ClusterObject cluster, List<Policy> referencing, PolicyWatch watch) {
        NamespaceAccess access = cluster.facts().access();
        String own = cluster.object().getMetadata().getNamespace();
        return new SampledRedis(
                cluster.object(),
                referencing.stream()
                        .filter(policy -> access.admits(
                                own,
                                policy.id().namespace(),
                                watch.namespaceLabels(policy.id().namespace())))
                        .toList());
    }

    ClusterId id() {
        return ClusterId.of(object);
    }

    boolean hasBudgets() {
        return object instanceof RedisCluster cluster && !Budgets.of(cluster).isEmpty();
    }

    /** Returns whether to sample it. Budgets need estimates, so they take precedence over the annotation. */
    boolean isWanted() {
        Map<String, String> annotations = object.getMetadata().getAnnotations();
        boolean skipped = annotations != null && "true".equals(annotations.get(SKIP));
        boolean denied = object instanceof ExternalRedis external
                && ManagedServers.denial(external).isPresent();
        return !policies.isEmpty() && !denied && (!skipped || hasBudgets());
    }

    int keysPerSecond() {
        Optional<Integer> target = object instanceof RedisCluster cluster
                ? Optional.ofNullable(cluster.getSpec().getAutoscaling()).map(AutoscalingSpec::getOpsPerSecondPerNode)
                : Optional.empty();
        return target.map(ops -> Math.max(MIN_KEYS_PER_SECOND, ops / TARGET_PER_KEY))
                .filter(pace -> pace < NodeSampler.KEYS_PER_SECOND)
                .orElse(NodeSampler.KEYS_PER_SECOND);
    }

    static Primaries primaries(ClusterEndpoint endpoint) {
        return new Primaries(
                endpoint.primaries().stream()
                        .map(address -> endpoint.external() ? address : address + ":" + RedisPorts.REDIS)
                        .toList(),
                endpoint.user(),
                endpoint.password(),
                endpoint.transport());
    }

    /** Returns the caches on this Redis, with the hits that the statuses of their policies show. */
    List<Advisor.Cache> caches(PolicyWatch watch) {
        List<Advisor.Cache> caches = new ArrayList<>();
        for (Policy policy : policies) {
            PolicyStatus status = watch.object(policy.id()) instanceof CachePolicy found ? found.getStatus() : null;
            policy.part().caches().forEach((name, entry) -> {
                if (entry.cluster().equals(id().text())) {
                    Owner owner = new Owner(PolicyOwners.name(policy.id()), Owner.Part.Cache, name);
                    caches.add(new Advisor.Cache(owner, entry, hits(status, name)));
                }
            });
        }
        return caches;
    }

    private static long hits(PolicyStatus status, String cache) {
        List<CacheStatus> caches =
                Optional.ofNullable(status).map(PolicyStatus::getCaches).orElse(List.of());
        return caches.stream()
                .filter(shown -> cache.equals(shown.getName()))
                .filter(shown -> shown.getReads() != null && shown.getHitRatePercent() != null)
                .mapToLong(shown -> shown.getReads() * shown.getHitRatePercent() / 100)
                .sum();
    }
}
