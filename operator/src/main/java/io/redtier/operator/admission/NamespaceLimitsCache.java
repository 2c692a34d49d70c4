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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/** Caches the limits of each namespace briefly, for callers that need them often. Thread-safe. */
@Singleton
public class NamespaceLimitsCache {

    private static final Duration VALID = Duration.ofSeconds(30);
    private static final Duration VALID_WHILE_IDLE = Duration.ofMinutes(5);

    /** Callers of the webhook can name any namespace. */
    private static final int MAX_ENTRIES = 5_000;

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

    /** Returns the limits if they are cached or being read. Neither blocks nor calls the API server. */
    public Optional<CompletableFuture<NamespaceLimits>> known(String namespace) {
        return Optional.ofNullable(entries.get(namespace))
                .filter(entry -> !entry.isStale(clock.instant(), VALID))
                .map(entry -> entry.limits().copy());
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
        Duration kept = entries.size() < MAX_ENTRIES ? VALID_WHILE_IDLE : Duration.ZERO;
        entries.values().removeIf(entry -> entry.isStale(now, kept));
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
