package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.migration.follow.FollowStep;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.execution.PromotionLabels;
import io.redtier.operator.rediscluster.execution.SentinelEventSource;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.memory.LastResults;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.resources.Informers;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.status.StatusReport;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ReconcileFailures;
import io.redtier.operator.threads.ControllerShare;
import io.redtier.operator.threads.NamespaceShares;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Runs a reconciliation within its namespace's share of threads, and releases the state of deleted RedisClusters. Thread-safe. */
@Singleton
final class ReconciliationRunner {

    private final SentinelEventSource sentinels;
    private final StatusReport report;
    private final EventRecorder events;
    private final ControllerShare<RedisCluster> share;
    private final Slot<LastResults> results;

    ReconciliationRunner(
            SentinelEventSource sentinels,
            StatusReport report,
            ClusterMemory memory,
            NamespaceShares shares,
            EventRecorder events) {
        this.events = events;
        this.sentinels = sentinels;
        this.report = report;
        this.share = shares.of(RedisCluster.class);
        this.results = memory.slot();
    }

    @Produces
    @Singleton
    static SentinelEventSource sentinels(
            Connections connections,
            TopologyObserver observer,
            PlanExecution execution,
            ClusterMemory memory,
            StatusReport report,
            DiscardReport discards,
            FollowStep follow,
            KubernetesClient client) {
        return new SentinelEventSource(connections, new PromotionLabels(observer, execution), deleted -> {
            memory.drop(deleted.getMetadata().getUid());
            observer.disconnect(deleted.getMetadata().getUid());
            report.removeMetrics(deleted);
            discards.removeMetrics(deleted);
            follow.forget(deleted, client);
        });
    }

    List<EventSource<?, RedisCluster>> eventSources(EventSourceContext<RedisCluster> context) {
        List<EventSource<?, RedisCluster>> all = new ArrayList<>(Informers.of(context));
        all.add(sentinels);
        all.add(share);
        return all;
    }

    UpdateControl<RedisCluster> run(
            RedisCluster resource,
            Context<RedisCluster> context,
            Function<Reconciliation, UpdateControl<RedisCluster>> phases) {
        return share.run(resource, context, () -> {
            if (!Placeholder.complete(resource, context)) {
                return UpdateControl.noUpdate();
            }
            LastResults last = results.computeIfAbsent(resource.getMetadata().getUid(), uid -> new LastResults());
            Reconciliation pass = new Reconciliation(resource, new ClusterContext(context, last));
            UpdateControl<RedisCluster> result;
            try {
                result = phases.apply(pass);
            } finally {
                // After a failure, the status that is marked as outdated must include what was written.
                resource.setStatus(pass.cluster.getStatus());
            }
            if (context.getPrimaryCache().get(ResourceID.fromResource(resource)).isEmpty()) {
                // The RedisCluster was deleted meanwhile, so no event would release what this reconciliation
                // created.
                sentinels.onResourceDeleted(pass.cluster);
            }
            return result;
        });
    }

    /** Returns the status that is marked as outdated; empty if there is nothing to write. */
    Optional<RedisCluster> failed(RedisCluster cluster, Context<RedisCluster> context, Exception e) {
        ReconcileFailures.report(cluster, context, e, events);
        return report.outdated(cluster, "reconciliation failed and will be retried: " + Brief.quote(e.getMessage()));
    }
}
