package io.redtier.operator.rediscluster.status;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.crds.MemoryReserve;
import io.redtier.crds.rediscluster.EvictionPolicy;
import io.redtier.crds.rediscluster.MemorySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Prometheus metrics of each RedisCluster. Thread-safe. */
@ApplicationScoped
public class ClusterMetrics {

    private final MeterRegistry registry;
    private final Map<ResourceID, Figures> figures = new ConcurrentHashMap<>();

    public ClusterMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** The values of one RedisCluster, and the meters that show them. */
    private record Figures(
            AtomicInteger ready,
            AtomicInteger readyReplicas,
            AtomicLong certificateEnd,
            AtomicLong lastBackup,
            AtomicInteger backupUnhealthy,
            AtomicInteger reservePercent,
            List<Gauge> gauges) {}

    /**
     * Takes note of what a reconciliation has found.
     *
     * @param certificateEnd when the first certificate ends; empty where there is none
     */
    void update(RedisCluster cluster, boolean serves, int readyReplicas, Optional<Instant> certificateEnd) {
        Figures of = figures.computeIfAbsent(ResourceID.fromResource(cluster), id -> register(cluster));
        of.ready().set(serves ? 1 : 0);
        of.readyReplicas().set(readyReplicas);
        of.reservePercent().set(reservePercent(cluster));
        of.certificateEnd().set(certificateEnd.map(Instant::getEpochSecond).orElse(0L));
    }

    /**
     * Takes note of its backups.
     *
     * @param last when the last one that could be restored began; empty where there is none
     * @param healthy whether there is one of the last time that one was due; true where none are
     */
    void updateBackups(RedisCluster cluster, Optional<Instant> last, boolean healthy) {
        Figures of = figures.computeIfAbsent(ResourceID.fromResource(cluster), id -> register(cluster));
        of.lastBackup().set(last.map(Instant::getEpochSecond).orElse(0L));
        of.backupUnhealthy().set(healthy ? 0 : 1);
    }

    /** Counts a change of the primary. */
    void primaryChanged(RedisCluster cluster) {
        primaryChanges(cluster).increment();
    }

    /** Removes the metrics of a deleted RedisCluster. */
    void remove(RedisCluster cluster) {
        Figures gone = figures.remove(ResourceID.fromResource(cluster));
        if (gone != null) {
            gone.gauges().forEach(registry::remove);
            registry.remove(primaryChanges(cluster));
        }
    }

    private Counter primaryChanges(RedisCluster cluster) {
        return registry.counter("redtier.rediscluster.primary.changes", tags(cluster));
    }

    private Figures register(RedisCluster cluster) {
        AtomicInteger ready = new AtomicInteger();
        AtomicInteger replicas = new AtomicInteger();
        AtomicLong certificateEnd = new AtomicLong();
        AtomicLong lastBackup = new AtomicLong();
        AtomicInteger backupUnhealthy = new AtomicInteger();
        AtomicInteger reservePercent = new AtomicInteger(reservePercent(cluster));
        return new Figures(
                ready,
                replicas,
                certificateEnd,
                lastBackup,
                backupUnhealthy,
                reservePercent,
                List.of(
                        Gauge.builder("redtier.rediscluster.ready", ready, AtomicInteger::get)
                                .description("1 if clients can write or the RedisCluster follows a source, otherwise 0")
                                .tags(tags(cluster))
                                .register(registry),
                        Gauge.builder("redtier.rediscluster.ready.replicas", replicas, AtomicInteger::get)
                                .description("Number of replicas that are ready and in sync with the primary")
                                .tags(tags(cluster))
                                .register(registry),
                        Gauge.builder("redtier.rediscluster.certificate.end", certificateEnd, AtomicLong::get)
                                .baseUnit("seconds")
                                .description("Earliest certificate expiry, as Unix time; 0 without TLS")
                                .tags(tags(cluster))
                                .register(registry),
                        Gauge.builder("redtier.rediscluster.last.backup", lastBackup, AtomicLong::get)
                                .baseUnit("seconds")
                                .description("Start of the last verified backup, as Unix time; 0 if there is none")
                                .tags(tags(cluster))
                                .register(registry),
                        Gauge.builder("redtier.rediscluster.backup.unhealthy", backupUnhealthy, AtomicInteger::get)
                                .description("1 if spec.backup schedules backups and the last backup that was due"
                                        + " is missing, otherwise 0")
                                .tags(tags(cluster))
                                .register(registry),
                        Gauge.builder("redtier.rediscluster.memory.reserve.percent", reservePercent, AtomicInteger::get)
                                .description(
                                        "Percentage of maxmemory that caches leave free; 0 unless the policy is noeviction")
                                .tags(tags(cluster))
                                .register(registry)));
    }

    private static int reservePercent(RedisCluster cluster) {
        MemorySpec memory = cluster.getSpec().getMemory();
        return EvictionPolicy.of(cluster.getSpec()) == EvictionPolicy.NOEVICTION
                ? MemoryReserve.percent(memory.getReservePercent())
                : 0;
    }

    static Tags tags(RedisCluster cluster) {
        return Tags.of(
                "namespace", cluster.getMetadata().getNamespace(),
                "name", cluster.getMetadata().getName());
    }
}
