package io.redtier.operator.policy.usage;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.usage.EvictionReport;
import io.redtier.operator.usage.LatestUsage;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** Schedules the eviction on every RedisCluster with caches, for one term as the leader. */
final class EvictionMonitor {

    private static final Logger LOG = Logger.getLogger(EvictionMonitor.class);
    private static final long TICK_MILLIS = 500;

    private final ClusterEviction.Services services;
    private final LatestUsage latest;
    private final Clock clock;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("eviction"));
    /** Has no queue, so that a slow Redis delays no other. Each RedisCluster and each primary has at most one task. */
    private final ExecutorService workers = Executors.newCachedThreadPool(new DaemonThreads("evictor"));

    private final Map<String, ClusterEviction> byUid = new HashMap<>();

    EvictionMonitor(ClusterEviction.Services services, LatestUsage latest, Clock clock) {
        this.services = services;
        this.latest = latest;
        this.clock = clock;
    }

    void start() {
        Future<?> unused = scheduler.scheduleWithFixedDelay(this::tick, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** @param end interrupts the tasks of an executor and waits for them */
    void stop(Consumer<ExecutorService> end) {
        end.accept(scheduler);
        byUid.values().forEach(ClusterEviction::stop);
        end.accept(workers);
        latest.setEvictions(Map.of());
    }

    private void tick() {
        PolicyWatch watch = services.watch();
        Map<String, EvictionReport> reports = new HashMap<>();
        for (ClusterId id : watch.declaredCaches().clusters()) {
            try {
                if (watch.cluster(id).map(ClusterObject::object).orElse(null) instanceof RedisCluster cluster) {
                    String uid = cluster.getMetadata().getUid();
                    ClusterEviction eviction =
                            byUid.computeIfAbsent(uid, any -> new ClusterEviction(cluster, services, workers));
                    reports.put(uid, eviction.advance(cluster, clock.instant()));
                }
            } catch (RuntimeException e) {
                LOG.warnf(e, "Cannot schedule the eviction of cached values on %s; will retry", id.described());
            }
        }
        List.copyOf(byUid.keySet()).stream()
                .filter(uid -> !reports.containsKey(uid))
                .forEach(uid -> byUid.remove(uid).stop());
        latest.setEvictions(reports);
    }
}
