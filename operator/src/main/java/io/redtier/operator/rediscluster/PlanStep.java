package io.redtier.operator.rediscluster;

import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.eviction.LostCaches;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.execution.PlanExecution.Outcome;
import io.redtier.operator.rediscluster.model.RecordedEpoch;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.status.StatusDraft;
import io.redtier.operator.rediscluster.status.StatusReport;
import io.redtier.operator.status.EventRecorder;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/** Executes the plan for the Redis nodes, after announcing it in the status. Thread-safe. */
@Singleton
final class PlanStep {
    private final PlanExecution execution;
    private final DiscardReport discards;
    private final StatusReport report;
    private final EventRecorder events;

    PlanStep(PlanExecution execution, DiscardReport discards, StatusReport report, EventRecorder events) {
        this.execution = execution;
        this.discards = discards;
        this.report = report;
        this.events = events;
    }

    /** @param relabeled the steps of the plan that were executed early */
    Outcome execute(
            Reconciliation pass,
            ClusterState state,
            StatusDraft draft,
            ClusterCredentials credentials,
            List<Step> relabeled) {
        RedisCluster cluster = pass.cluster;
        Plan plan = state.plan();
        // The plan may come from a later observation than the first report of lost data.
        discards.updateShards(cluster, state.observation());
        if (plan.approved()) {
            discards.recordApproval(cluster);
        }
        report.announce(cluster, state, draft, pass.context);
        // An election that the status does not record could be undone by sentinels that are unreachable now.
        if (RecordedEpoch.lacksElection(cluster, plan)) {
            return Outcome.nothing();
        }
        long start = System.nanoTime();
        Outcome outcome = execution.execute(plan, cluster.getMetadata().getNamespace(), credentials, relabeled);
        discards.recordSwitchovers(cluster, outcome.done(), Duration.ofNanos(System.nanoTime() - start));
        LostCaches.of(cluster, state.observation(), outcome.done())
                .forEach(message -> events.record(cluster, ClusterEvent.CACHE_LOST, message));
        return outcome;
    }
}
