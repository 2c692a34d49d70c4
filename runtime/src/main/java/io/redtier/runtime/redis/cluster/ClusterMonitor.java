package io.redtier.runtime.redis.cluster;

import io.redtier.runtime.redis.health.CallFailedException;
import io.redtier.runtime.thread.DaemonThreads;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/**
 * Refreshes the slot map of a Redis Cluster in the background, and probes its primaries. Failures and recoveries are
 * therefore noticed without traffic. Thread-safe.
 */
final class ClusterMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMonitor.class);
    private static final long REFRESH_MILLIS = 200;
    private static final long CHECK_SECONDS = 10;

    private final ClusterConnectionProvider cluster;
    private final ClusterNodes nodes;
    private final Consumer<HostAndPort> ping;
    private final Consumer<Set<String>> onRefresh;
    private final AtomicBoolean refreshing = new AtomicBoolean();
    private final ScheduledExecutorService worker =
            Executors.newSingleThreadScheduledExecutor(task -> DaemonThreads.create(task, "redtier-slots"));

    /** The latest refresh that callers have waited for. Guarded by this. */
    private CompletableFuture<Void> awaited = CompletableFuture.completedFuture(null);

    /**
     * @param ping      pings a node through its circuit breaker, and throws if that fails
     * @param onRefresh receives the names of the primaries
     */
    ClusterMonitor(
            ClusterConnectionProvider cluster,
            ClusterNodes nodes,
            Consumer<HostAndPort> ping,
            Consumer<Set<String>> onRefresh) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.ping = ping;
        this.onRefresh = onRefresh;
    }

    void start() {
        nodes.setOwners(slotOwners());
        nodes.monitorWith(this::refreshSoon);
        Future<?> unused = worker.scheduleWithFixedDelay(this::check, CHECK_SECONDS, CHECK_SECONDS, TimeUnit.SECONDS);
        // The previous client may have left failed nodes.
        refreshWhileNeeded();
    }

    void refreshSoon() {
        if (refreshing.compareAndSet(false, true)) {
            try {
                Future<?> unused = worker.schedule(this::refresh, REFRESH_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.debug("the client was closed in the meantime");
            }
        }
    }

    /** Waits up to {@code maxWait} for a new slot map, unless the failed node is already known to be down. */
    void awaitRefresh(HostAndPort failed, Duration maxWait) {
        if (!nodes.health(failed.toString()).isDown()) {
            refreshNow()
                    .copy()
                    .completeOnTimeout(null, maxWait.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    private synchronized CompletableFuture<Void> refreshNow() {
        if (awaited.isDone()) {
            try {
                awaited = CompletableFuture.runAsync(this::readSlotMap, worker);
            } catch (RejectedExecutionException e) {
                LOG.debug("the client was closed in the meantime");
            }
        }
        return awaited;
    }

    private void refreshWhileNeeded() {
        if (!nodes.toProbe().isEmpty()) {
            refreshSoon();
        }
    }

    private void refresh() {
        refreshing.set(false);
        readSlotMap();
        nodes.toProbe().forEach(this::probe);
        refreshWhileNeeded();
    }

    private void readSlotMap() {
        try {
            cluster.renewSlotCache();
            HostAndPort[] owners = slotOwners();
            // A closed client has no slots, and its successor uses the same ClusterNodes.
            if (!worker.isShutdown()) {
                onRefresh.accept(nodes.setOwners(owners));
            }
        } catch (RuntimeException | Error e) {
            // The next failed call tries again.
            LOG.debug("could not refresh the slot map", e);
        }
    }

    /** Jedis does not update its own list of primaries after a failover. */
    private HostAndPort[] slotOwners() {
        return IntStream.range(0, Protocol.CLUSTER_HASHSLOTS)
                .mapToObj(cluster::getNode)
                .toArray(HostAndPort[]::new);
    }

    private void probe(String node) {
        if (worker.isShutdown()) {
            return;
        }
        try {
            ping.accept(HostAndPort.from(node));
            nodes.health(node).probeSucceeded();
        } catch (JedisDataException e) {
            // Such as MISCONF or BUSY: the node responds.
            nodes.health(node).probeSucceeded();
        } catch (CallFailedException e) {
            if (e.failure().ofShard()) {
                nodes.health(node).probeFailed();
            }
            LOG.debug("node {} is still down", node, e);
        } catch (RuntimeException | Error e) {
            LOG.debug("could not probe node {}", node, e);
        }
    }

    /** A failed ping starts a refresh, as any failed call does. */
    private void check() {
        for (HostAndPort primary : nodes.primaries()) {
            try {
                if (!worker.isShutdown()) {
                    ping.accept(primary);
                }
            } catch (RuntimeException | Error e) {
                LOG.debug("node {} did not respond to a periodic check", primary, e);
            }
        }
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
