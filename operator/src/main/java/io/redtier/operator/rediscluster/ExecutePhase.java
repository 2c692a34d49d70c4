package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Service;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.follow.FollowReport;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.NodeMaintenance.Maintained;
import io.redtier.operator.rediscluster.PlanPhase.Planned;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.drain.DrainStep;
import io.redtier.operator.rediscluster.execution.PlanExecution.Outcome;
import io.redtier.operator.rediscluster.execution.SentinelEventSource;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.status.StatusDraft;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The fifth phase: maintains the Redis nodes, runs the features, and executes the plan. Thread-safe. */
@Singleton
final class ExecutePhase {
    private final NodeMaintenance maintenance;
    private final StatusDrafts drafts;
    private final FeatureSteps features;
    private final PlanStep plan;
    private final RolloutStep rollout;
    private final SentinelEventSource sentinels;
    private final DrainStep drains;

    /** @param retryAfter replaces the usual time until the next reconciliation */
    record Executed(ClusterState state, StatusDraft draft, Optional<Duration> retryAfter, Outcome outcome) {}

    /** Everything that precedes the plan is done. {@code missing} names an object that clients need and do not find. */
    private record Prepared(
            ClusterState state, StatusDraft draft, Optional<Duration> retryAfter, Optional<BlockingError> missing) {

        ClusterState after(RedisCluster cluster, List<Step> done, Optional<String> failure) {
            return state.with(
                    failure,
                    missing.or(() ->
                            ClientAccess.wrongEndpoint(cluster, state.plan().steps(), done)));
        }

        Executed with(RedisCluster cluster, Outcome outcome) {
            return new Executed(after(cluster, outcome.done(), outcome.failure()), draft, retryAfter, outcome);
        }
    }

    ExecutePhase(
            NodeMaintenance maintenance,
            StatusDrafts drafts,
            FeatureSteps features,
            PlanStep plan,
            RolloutStep rollout,
            SentinelEventSource sentinels,
            ClusterMemory memory,
            Clock clock) {
        this.maintenance = maintenance;
        this.drafts = drafts;
        this.features = features;
        this.plan = plan;
        this.rollout = rollout;
        this.sentinels = sentinels;
        this.drains = new DrainStep(memory, clock);
    }

    /** @param relabeled the steps of the plan that were executed early */
    Executed run(Reconciliation pass, Resolved resolved, Applied applied, Planned planned, List<Step> relabeled) {
        Observed observed = applied.observed();
        Prepared prepared = prepare(pass, resolved, applied, planned, maintenance.run(pass, applied, planned));
        Outcome outcome = plan.execute(
                pass,
                prepared.after(pass.cluster, relabeled, Optional.empty()),
                prepared.draft(),
                observed.credentials(),
                relabeled);
        if (planned.spreads()) {
            rollout.recordMoves(pass.cluster, outcome.done());
        }
        listenToSentinels(
                pass.cluster, observed, prepared.state(), observed.nodes().nodes());
        return prepared.with(pass.cluster, outcome);
    }

    /** Leaves the Redis nodes alone. Backups continue, and the other features report what they wait for. */
    Executed skip(Reconciliation pass, Resolved resolved, Applied applied, Planned planned) {
        Prepared prepared = prepare(pass, resolved, applied, planned, maintenance.inspect(pass, applied, planned));
        listenToSentinels(pass.cluster, applied.observed(), prepared.state(), List.of());
        return prepared.with(pass.cluster, Outcome.nothing());
    }

    private Prepared prepare(
            Reconciliation pass, Resolved resolved, Applied applied, Planned planned, Maintained maintained) {
        RedisCluster cluster = pass.cluster;
        StatusDraft draft = drafts.of(pass, resolved, applied.observed(), planned, maintained);
        Optional<FollowReport> followed = features.run(pass, resolved, applied, maintained.state(), draft);
        // The plan was made for a copy of the source.
        ClusterState state = followed.filter(FollowReport::promoted).isPresent()
                ? maintained.state().withoutSteps()
                : maintained.state();
        // Also while paused, because temporary budgets that stay would block drains or become unsafe.
        drains.update(cluster, state.observation(), pass.context).ifPresent(pass::repeatWithin);
        Optional<BlockingError> missing = ClientAccess.missing(
                cluster,
                pass.context.getSecondaryResources(Service.class),
                Passwords.boundUser(cluster, pass.context).isPresent(),
                state.error());
        return new Prepared(
                state.withError(state.error().or(maintained::error)),
                draft,
                followed.flatMap(FollowReport::retryAfter),
                missing);
    }

    /** @param followed the Redis nodes to which a promotion moves the Services */
    private void listenToSentinels(
            RedisCluster cluster, Observed observed, ClusterState state, List<NodeView> followed) {
        if (ClusterSpec.hasSentinels(cluster)) {
            sentinels.listen(
                    cluster,
                    observed.credentials(),
                    state.observation().sentinels().addresses(),
                    followed);
        }
    }
}
