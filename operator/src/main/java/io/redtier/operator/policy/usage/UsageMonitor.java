package io.redtier.operator.policy.usage;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.Policy;
import io.redtier.operator.DaemonThreads;
import io.redtier.operator.connection.NodeConnector;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.publish.ClusterEndpoints;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.Brief;
import io.redtier.operator.threads.SharedExecutor;
import io.redtier.operator.usage.Advisor;
import io.redtier.operator.usage.ClusterSampler;
import io.redtier.operator.usage.ClusterUsage;
import io.redtier.operator.usage.KeyOwners;
import io.redtier.operator.usage.LatestUsage;
import io.redtier.operator.usage.UsageMetrics;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/** Schedules sampling and eviction on every Redis that policies use, while this operator is the leader. Thread-safe. */
@ApplicationScoped
public class UsageMonitor {

    private static final Logger LOG = Logger.getLogger(UsageMonitor.class);
    private static final Duration TICK = Duration.ofSeconds(2);

    /** Bounds the operator's CPU for sampling. Further Redis nodes wait for their turn. */
    private static final int WORKERS = 16;

    /** A Redis with budgets is sampled this many times as often. */
    private static final int FASTER_WITH_BUDGETS = 3;

    private final PolicyWatch watch;
    private final ClusterEndpoints endpoints;
    private final NodeConnector connector;
    private final LatestUsage latest;
    private final MeterRegistry registry;
    private final PolicySettings settings;
    private final Clock clock;
    private Run run;
    private EvictionMonitor eviction;

    public UsageMonitor(
            PolicyWatch watch,
            KubernetesClient client,
            NodeConnector connector,
            LatestUsage latest,
            MeterRegistry registry,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.endpoints = new ClusterEndpoints(watch, client);
        this.connector = connector;
        this.latest = latest;
        this.registry = registry;
        this.settings = settings;
        this.clock = clock;
    }

    /** Starts sampling and eviction, unless they have started already. */
    public synchronized void start() {
        if (run == null) {
            latest.expectEvery(settings.sampleEvery());
            ProtectionStore protections =
                    new ProtectionStore(new RedisDocuments(connector), settings.moveGrace(), clock);
            eviction = new EvictionMonitor(
                    new ClusterEviction.Services(watch, endpoints, connector, protections, registry, settings),
                    latest,
                    clock);
            eviction.start();
            run = new Run();
            Future<?> unused =
                    run.scheduler.scheduleWithFixedDelay(run::tick, 0, TICK.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Stops sampling and eviction, and removes the estimates and metrics.
     *
     * @param end interrupts the tasks of an executor and waits for them
     */
    public synchronized void stop(Consumer<ExecutorService> end) {
        if (run != null) {
            eviction.stop(end);
            end.accept(run.scheduler);
            end.accept(run.workers.pool());
            end.accept(run.externalWorkers.pool());
            run.close();
            run = null;
        }
    }

    /** The progress of one Redis. */
    private static final class Progress {
        private final ClusterSampler sampler;
        private final UsageMetrics metrics;
        private CompletableFuture<ClusterUsage> round;
        private Instant due = Instant.MIN;
        private boolean ownersChanged;

        Progress(ClusterSampler sampler, UsageMetrics metrics) {
            this.sampler = sampler;
            this.metrics = metrics;
        }
    }

    /** One term as the leader. Only the scheduler's thread touches its state, until it is closed. */
    private final class Run {
        private final ScheduledExecutorService scheduler =
                Executors.newSingleThreadScheduledExecutor(new DaemonThreads("usage"));
        private final SharedExecutor workers = new SharedExecutor("usage-sampler", WORKERS);

        /** Any tenant can name slow servers. They must not delay the budgets of RedisClusters. */
        private final SharedExecutor externalWorkers = new SharedExecutor("usage-sampler-external", WORKERS);

        private final Map<String, Progress> byUid = new HashMap<>();
        private Map<ClusterId, Set<KeyClaim>> granted = Map.of();

        /** Nothing may escape: the executor would not call it again. */
        private void tick() {
            try {
                Map<String, SampledRedis> wanted = wanted();
                latest.retain(wanted.keySet());
                byUid.forEach((uid, progress) -> {
                    if (!wanted.containsKey(uid)) {
                        progress.metrics.clear();
                    }
                });
                byUid.keySet().retainAll(wanted.keySet());
                Map<ClusterId, Set<KeyClaim>> before = granted;
                granted = watch.keyOwnership().granted().stream()
                        .collect(Collectors.groupingBy(KeyClaim::cluster, Collectors.toSet()));
                wanted.forEach((uid, redis) -> {
                    Progress progress = byUid.computeIfAbsent(uid, any -> begin(redis.id()));
                    progress.ownersChanged |= !Objects.equals(before.get(redis.id()), granted.get(redis.id()));
                    try {
                        advance(redis, progress);
                    } catch (RuntimeException e) {
                        LOG.warnf(
                                e,
                                "Cannot sample the keys of %s; will retry",
                                redis.id().described());
                    }
                });
            } catch (RuntimeException e) {
                LOG.warn("Cannot schedule the sampling of Redis keys; will retry", e);
            }
        }

        private Progress begin(ClusterId id) {
            return new Progress(
                    new ClusterSampler(connector, clock), new UsageMetrics(registry, id.namespace(), id.name()));
        }

        private Map<String, SampledRedis> wanted() {
            Map<ClusterId, List<Policy>> policies = new HashMap<>();
            for (Policy policy : watch.policies()) {
                policy.clusters().forEach(id -> policies.computeIfAbsent(id, any -> new ArrayList<>())
                        .add(policy));
            }
            Map<String, SampledRedis> wanted = new HashMap<>();
            policies.forEach((id, users) -> watch.cluster(id)
                    .map(cluster -> SampledRedis.of(cluster, users, watch))
                    .filter(SampledRedis::isWanted)
                    .ifPresent(redis -> wanted.put(redis.object().getMetadata().getUid(), redis)));
            return wanted;
        }

        private void advance(SampledRedis redis, Progress progress) {
            if (progress.round != null && progress.round.isDone()) {
                finish(redis, progress);
            }
            if (progress.round == null
                    && (progress.ownersChanged || !clock.instant().isBefore(progress.due))) {
                progress.ownersChanged = false;
                KeyOwners owners =
                        PolicyOwners.on(redis.id(), redis.policies(), granted.getOrDefault(redis.id(), Set.of()));
                // In a worker, because finding the endpoint may call the API server.
                progress.round = CompletableFuture.supplyAsync(
                                () -> endpoints.findForOwner(redis.id()),
                                workers.of(redis.id().namespace()))
                        .thenCompose(known -> sample(redis, known, progress.sampler, owners));
            }
        }

        /** The result is null if the Redis has no primary. */
        private CompletableFuture<ClusterUsage> sample(
                SampledRedis redis, ClusterEndpoints.Known known, ClusterSampler sampler, KeyOwners owners) {
            ClusterEndpoint endpoint = known.endpoints().get(redis.id());
            if (endpoint == null) {
                return CompletableFuture.completedFuture(null);
            }
            // A missing shard must not look like a namespace that has returned below its budget.
            boolean complete = !known.doubtful().contains(redis.id())
                    && endpoint.primaries()
                            .equals(new ClusterObject(redis.object())
                                    .connection()
                                    .primaries());
            return sampler.round(
                            SampledRedis.primaries(endpoint),
                            owners,
                            redis.keysPerSecond(),
                            (endpoint.external() ? externalWorkers : workers)
                                    .of(redis.id().namespace()))
                    .thenApply(usage -> complete ? usage : usage.asIncomplete());
        }

        private void finish(SampledRedis redis, Progress progress) {
            HasMetadata cluster = redis.object();
            Duration pause = settings.sampleEvery().dividedBy(redis.hasBudgets() ? FASTER_WITH_BUDGETS : 1);
            try {
                ClusterUsage usage = progress.round.join();
                if (usage == null) {
                    latest.failed(cluster, "no primary is available; see the condition Ready", clock.instant());
                } else {
                    boolean advised = latest.get(cluster)
                            .filter(earlier -> !earlier.advice().isEmpty())
                            .isPresent();
                    latest.put(cluster, usage.withAdvice(Advisor.advise(usage, redis.caches(watch), advised)));
                    pause = progress.sampler.isInPass() ? Duration.ZERO : pause;
                }
            } catch (CompletionException e) {
                latest.failed(cluster, Brief.quote(e.getCause().getMessage()), clock.instant());
                // The status shows the cause once the estimates are old.
                Logger.Level level = e.getCause() instanceof JedisException ? Logger.Level.DEBUG : Logger.Level.WARN;
                LOG.logf(
                        level,
                        "Cannot sample the keys of %s; will retry: %s",
                        redis.id().described(),
                        e.getCause());
            } finally {
                progress.round = null;
                progress.due = clock.instant().plus(pause);
            }
            progress.metrics.update(latest.get(cluster), new ClusterObject(cluster).usage());
        }

        private void close() {
            byUid.values().forEach(progress -> progress.metrics.clear());
            latest.clear();
        }
    }
}
