package io.redtier.operator.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.SharedConditions.Reconciling;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.DaemonThreads;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Caches the limits of each namespace briefly, for callers that need them often. Thread-safe. */
@Singleton
public class NamespaceLimitsCache {

    private static final Duration VALID = Duration.ofSeconds(30);
    private static final Duration VALID_WHILE_IDLE = Duration.ofMinutes(5);

    private record Entry(Instant at, CompletableFuture<NamespaceLimits> limits) {

        boolean isStale(Instant now, Duration valid) {
            return limits.isCompletedExceptionally()
                    || (limits.isDone() && !at.plus(valid).isAfter(now));
        }
    }

    private final KubernetesClient client;
    private final Clock clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    public NamespaceLimitsCache(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns the limits of the cluster's namespace, or throws what the API server answered. */
    public NamespaceLimits get(RedisCluster cluster) {
        return get(cluster.getMetadata().getNamespace(), isIdle(cluster) ? VALID_WHILE_IDLE : VALID);
    }

    /** Returns the limits of a namespace, or throws what the API server answered. */
    public NamespaceLimits get(String namespace) {
        return get(namespace, VALID);
    }

    private NamespaceLimits get(String namespace, Duration valid) {
        try {
            return load(namespace, valid).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the limits without blocking. Completes with no limits if the API server fails or is too slow. */
    public CompletableFuture<NamespaceLimits> getOrNone(String namespace, Duration timeout) {
        return load(namespace, VALID)
                .exceptionally(failure -> NamespaceLimits.NONE)
                .completeOnTimeout(NamespaceLimits.NONE, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Returns whether the cluster is ready, its spec is applied, and none of its pods is rejected. */
    private static boolean isIdle(RedisCluster cluster) {
        RedisClusterStatus status = cluster.getStatus();
        return status != null
                && Objects.equals(
                        status.getObservedGeneration(), cluster.getMetadata().getGeneration())
                && Ready.TYPE.isTrueIn(status.getConditions())
                && ConfigurationApplied.TYPE.isTrueIn(status.getConditions())
                && !Reconciling.TYPE.isTrueIn(status.getConditions())
                && status.getConditions().stream()
                        .noneMatch(condition ->
                                ConfigurationApplied.POD_REJECTED.name().equals(condition.getReason()));
    }

    private CompletableFuture<NamespaceLimits> load(String namespace, Duration valid) {
        Instant now = clock.instant();
        entries.values().removeIf(entry -> entry.isStale(now, VALID_WHILE_IDLE));
        return entries.compute(
                        namespace,
                        (key, known) -> known != null && !known.isStale(now, valid)
                                ? known
                                : new Entry(
                                        now,
                                        CompletableFuture.supplyAsync(
                                                () -> NamespaceLimits.read(client, namespace),
                                                NamespaceLimitsCache::start)))
                .limits();
    }

    private static void start(Runnable read) {
        new DaemonThreads("namespace-limits").newThread(read).start();
    }
}
