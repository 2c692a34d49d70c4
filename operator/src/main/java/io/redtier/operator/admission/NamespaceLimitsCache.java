package io.redtier.operator.admission;

import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Caches the limits of each namespace briefly, for callers that need them often. Thread-safe. */
@Singleton
public class NamespaceLimitsCache {

    private static final Duration VALID = Duration.ofSeconds(30);

    private record Entry(Instant at, CompletableFuture<NamespaceLimits> limits) {}

    private final KubernetesClient client;
    private final Clock clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    public NamespaceLimitsCache(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Returns the limits, or throws what the API server answered. */
    public NamespaceLimits get(String namespace) {
        try {
            return load(namespace).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Returns the limits without blocking. Completes with no limits if the API server fails or is too slow. */
    public CompletableFuture<NamespaceLimits> getOrNone(String namespace, Duration timeout) {
        return load(namespace)
                .exceptionally(failure -> NamespaceLimits.NONE)
                .completeOnTimeout(NamespaceLimits.NONE, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<NamespaceLimits> load(String namespace) {
        Instant now = clock.instant();
        entries.values()
                .removeIf(entry -> entry.limits().isCompletedExceptionally()
                        || entry.limits().isDone() && !entry.at().plus(VALID).isAfter(now));
        return entries.computeIfAbsent(
                        namespace,
                        absent -> new Entry(
                                now,
                                CompletableFuture.supplyAsync(
                                        () -> NamespaceLimits.read(client, namespace), NamespaceLimitsCache::start)))
                .limits();
    }

    private static void start(Runnable read) {
        Thread thread = new Thread(read, "namespace-limits");
        thread.setDaemon(true);
        thread.start();
    }
}
