package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Shares the reconciliation threads between namespaces: one may have as many as are left for the others. Observing slow
 * nodes takes long, and a team with many of those must not keep the operator from other RedisClusters. Thread-safe.
 */
final class NamespaceShares {

    private final int threads;
    private final Consumer<ResourceID> wake;
    private final Map<String, Integer> taken = new HashMap<>();

    /** The RedisClusters that were refused a thread, the earliest first. */
    private final Set<ResourceID> waiting = new LinkedHashSet<>();

    /**
     * @param threads how many there are for all
     * @param wake reconciles a RedisCluster that was refused. Retrying on a timer would cost more than the work, because the SDK
     *     copies the RedisCluster for each attempt
     */
    NamespaceShares(int threads, Consumer<ResourceID> wake) {
        this.threads = threads;
        this.wake = wake;
    }

    /** Does some work for a RedisCluster; empty if its namespace has its share already. It is woken when its turn comes. */
    <T> Optional<T> use(ResourceID cluster, Supplier<T> work) {
        if (!take(cluster)) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.get());
        } finally {
            give(cluster).ifPresent(wake);
        }
    }

    private synchronized boolean take(ResourceID cluster) {
        if (!hasRoom(cluster)) {
            waiting.add(cluster);
            return false;
        }
        waiting.remove(cluster);
        taken.merge(namespace(cluster), 1, Integer::sum);
        return true;
    }

    private boolean hasRoom(ResourceID cluster) {
        int left = threads - taken.values().stream().mapToInt(Integer::intValue).sum();
        int own = taken.getOrDefault(namespace(cluster), 0);
        return own == 0 || own < left;
    }

    /** Returns the RedisCluster that may have the thread next. */
    private synchronized Optional<ResourceID> give(ResourceID cluster) {
        taken.computeIfPresent(namespace(cluster), (name, own) -> own == 1 ? null : own - 1);
        Optional<ResourceID> next = waiting.stream().filter(this::hasRoom).findFirst();
        next.ifPresent(waiting::remove);
        return next;
    }

    private static String namespace(ResourceID cluster) {
        return cluster.getNamespace().orElse("");
    }
}
