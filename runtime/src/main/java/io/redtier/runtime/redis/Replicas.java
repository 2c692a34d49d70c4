package io.redtier.runtime.redis;

import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.Failure.Cause;
import io.redtier.runtime.redis.health.NodeHealth;
import io.redtier.runtime.thread.DaemonThreads;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Reads from replicas. While there are reads, each primary is asked once a second for its replicas and their offsets.
 * Replicas that lag are left out, and so are all replicas of a primary that does not answer. Replicas in this
 * instance's zone are preferred. If no replica answers, the caller asks the primary. Thread-safe.
 */
final class Replicas implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);
    private static final long INTERVAL_MILLIS = 1000;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String cluster;
    private final Supplier<Primaries> primaries;
    private final JedisClientConfig config;
    private final Function<HostAndPort, UnifiedJedis> factory;
    private final Map<HostAndPort, List<Replica>> close = new ConcurrentHashMap<>();

    /** The subset of {@link #close} in this instance's zone. */
    private final Map<HostAndPort, List<Replica>> sameZone = new ConcurrentHashMap<>();

    private volatile List<String> addressesInZone = List.of();
    private volatile long lastUse;
    /** Guarded by this; null until the first read. */
    private volatile ScheduledExecutorService worker;

    private boolean closed;
    /** Used only by the worker. */
    private final Map<HostAndPort, Replica> known = new HashMap<>();

    private final Map<HostAndPort, Watched> watched = new HashMap<>();
    private boolean refused;

    /**
     * @param primaries where they are; null while that is not known
     * @param config    how a connection to a primary is made
     * @param factory   makes a client of one replica; may throw
     */
    Replicas(
            String cluster,
            Supplier<Primaries> primaries,
            JedisClientConfig config,
            Function<HostAndPort, UnifiedJedis> factory) {
        this.cluster = cluster;
        this.primaries = primaries;
        this.config = config;
        this.factory = factory;
    }

    record Replica(HostAndPort address, UnifiedJedis client, NodeHealth health) {}

    private record Watched(Connection connection, ReplicaOffsets offsets) {}

    /** Reads from a replica; null if none answers. */
    <T> T read(int slot, Function<UnifiedJedis, T> command) {
        lastUse = System.nanoTime();
        Primaries present = primaries.get();
        HostAndPort primary = present == null ? null : present.ofSlot().apply(slot);
        if (primary == null) {
            return null;
        }
        List<Replica> replicas = close.get(primary);
        if (replicas == null || replicas.isEmpty()) {
            if (worker == null) {
                watch();
            }
            return null;
        }
        Replica replica = choose(sameZone.getOrDefault(primary, List.of()));
        if (replica == null) {
            replica = choose(replicas);
        }
        // Only one, then the primary, to bound the duration of the read.
        return replica == null ? null : ask(replica, command);
    }

    /** Returns whether the application has read from replicas. */
    boolean isUsed() {
        return worker != null;
    }

    /** Sets the IP addresses of the Redis nodes in this instance's zone. The next poll applies them. */
    void prefer(List<String> addresses) {
        addressesInZone = addresses;
    }

    /** Returns a random replica that accepts reads; null if there is none. */
    private static Replica choose(List<Replica> replicas) {
        if (replicas.isEmpty()) {
            return null;
        }
        int first = ThreadLocalRandom.current().nextInt(replicas.size());
        for (int i = 0; i < replicas.size(); i++) {
            Replica replica = replicas.get((first + i) % replicas.size());
            if (replica.health.permits(false)) {
                return replica;
            }
        }
        return null;
    }

    static <T> T ask(Replica replica, Function<UnifiedJedis, T> command) {
        long started = System.nanoTime();
        try {
            T reply = command.apply(replica.client);
            replica.health.succeeded(started);
            return reply;
        } catch (JedisException | IllegalStateException e) {
            LOG.debug("replica {} does not respond; reading from the primary", replica.address, e);
            replica.health.failed(Failure.of(e), started, true);
            return null;
        } catch (RuntimeException | Error e) {
            replica.health.abstained();
            throw e;
        }
    }

    /** Without reads, a replica that has recovered would still be reported as unusable. */
    private static void probeIfSuspended(Replica replica) {
        if (!replica.health.isClosed() && replica.health.permits(false)) {
            ask(replica, UnifiedJedis::ping);
        }
    }

    /** Returns the reason for each replica that its primary lists, but from which reads are suspended. */
    Map<String, String> unusable() {
        Map<String, String> reasons = new HashMap<>();
        close.values().stream()
                .flatMap(List::stream)
                .forEach(replica ->
                        reasons.compute(replica.address.toString(), (name, none) -> replica.health.whyUnusable()));
        return reasons;
    }

    private synchronized void watch() {
        if (worker == null && !closed) {
            worker = Executors.newSingleThreadScheduledExecutor(
                    task -> DaemonThreads.create(task, "redtier-replicas-" + cluster));
            Future<?> unused = worker.scheduleWithFixedDelay(this::look, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void look() {
        try {
            Primaries present = primaries.get();
            boolean idle = System.nanoTime() - lastUse > IDLE_NANOS;
            List<HostAndPort> now =
                    present == null || idle ? List.of() : present.all().get();
            close.keySet().retainAll(now);
            sameZone.keySet().retainAll(now);
            watched.keySet().removeIf(primary -> {
                if (!now.contains(primary)) {
                    watched.get(primary).connection.close();
                }
                return !now.contains(primary);
            });
            now.forEach(this::update);
            forgetUnused();
            known.values().forEach(Replicas::probeIfSuspended);
        } catch (RuntimeException | Error e) {
            // The next poll may succeed: no exception may end this task.
            close.clear();
            LOG.debug("could not discover the replicas of {}", cluster, e);
        }
    }

    private void update(HostAndPort primary) {
        List<Replica> replicas = replicasOf(primary);
        sameZone.put(
                primary,
                replicas.stream()
                        .filter(replica -> addressesInZone.contains(replica.address.getHost()))
                        .toList());
        close.put(primary, replicas);
    }

    private List<Replica> replicasOf(HostAndPort primary) {
        try {
            Watched watch = watched.get(primary);
            if (watch == null) {
                watch = new Watched(new Connection(primary, config), new ReplicaOffsets());
                watched.put(primary, watch);
            }
            List<?> role = (List<?>) watch.connection.executeCommand(Protocol.Command.ROLE);
            refused = false;
            List<Replica> replicas = new ArrayList<>();
            for (HostAndPort address : watch.offsets.closeBehind(role, System.nanoTime())) {
                replicas.add(known.computeIfAbsent(
                        address, one -> new Replica(one, factory.apply(one), new NodeHealth(one.toString()))));
            }
            return replicas;
        } catch (JedisException e) {
            if (Failure.of(e).cause() == Cause.COMMAND_ERROR) {
                if (!refused) {
                    LOG.warn(
                            "caches with readFrom PreferReplica read from the primary of {}, because the Redis user"
                                    + " may not run ROLE or the server does not have it; allow ROLE in its ACL rules, or remove readFrom ({})",
                            cluster,
                            e.getMessage());
                }
                refused = true;
                return List.of();
            }
            LOG.debug("could not discover the replicas of {}", primary, e);
            Watched ended = watched.remove(primary);
            if (ended != null) {
                ended.connection.close();
            }
            return List.of();
        }
    }

    private void forgetUnused() {
        known.values().removeIf(replica -> {
            boolean used = close.values().stream().anyMatch(replicas -> replicas.contains(replica));
            if (!used) {
                replica.client.close();
            }
            return !used;
        });
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (worker == null) {
            return;
        }
        worker.execute(this::forgetAll);
        worker.shutdown();
        worker = null;
    }

    private void forgetAll() {
        close.clear();
        forgetUnused();
        watched.values().forEach(watch -> watch.connection.close());
        watched.clear();
    }
}
