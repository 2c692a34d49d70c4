package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.execution.PlanExecution.Outcome;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RecordedEpoch;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.status.StatusContext;
import io.redtier.operator.rediscluster.status.StatusReport;
import java.util.List;
import java.util.Optional;

/** Executes the plan for the nodes, after announcing it in the status. Thread-safe. */
final class PlanStep {

    private final PlanExecution execution;
    private final DiscardReport discards;
    private final StatusReport report;

    PlanStep(PlanExecution execution, DiscardReport discards, StatusReport report) {
        this.execution = execution;
        this.discards = discards;
        this.report = report;
    }

    /**
     * How it went.
     *
     * @param state what is known of the RedisCluster now
     */
    record Executed(ClusterState state, Outcome outcome) {}

    /**
     * Has the Services follow the primary, and tells if there is none, before anything that may take long.
     *
     * @return the steps of the plan that were carried out
     */
    List<Step> followPrimary(RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        List<Step> done = ClusterSpec.isPaused(cluster)
                        || RecordedEpoch.lacksElection(cluster, observed.nodes().plan())
                ? List.of()
                : execution.executeUrgent(
                        observed.nodes().plan(), cluster.getMetadata().getNamespace(), observed.credentials());
        report.reportOutage(
                cluster,
                ClusterState.of(observed.error(), Rollout.of(cluster, context), observed.nodes(), observed.pods()),
                context);
        discards.update(cluster, observed.nodes().nodes());
        return done;
    }

    /** @param relabelled what {@link #followPrimary} has carried out */
    Executed execute(
            RedisCluster cluster,
            ClusterState state,
            Observed observed,
            StatusContext details,
            List<Step> relabelled,
            Context<RedisCluster> context) {
        Optional<BlockingError> missing = ClientAccess.missing(
                cluster, context.getSecondaryResources(Service.class), details.bound(), state.error());
        List<Step> planned = state.plan().steps();
        ClusterState before = state.with(
                Optional.empty(), missing.or(() -> ClientAccess.wrongEndpoint(cluster, planned, relabelled)));
        Outcome outcome = Outcome.nothing();
        if (!ClusterSpec.isPaused(cluster)) {
            report.announce(cluster, before, details, context);
            // An election that the status does not record could be undone by sentinels that are unreachable now.
            if (!RecordedEpoch.lacksElection(cluster, state.plan())) {
                outcome = execution.execute(
                        state.plan(), cluster.getMetadata().getNamespace(), observed.credentials(), relabelled);
            }
        }
        List<Step> done = outcome.done();
        return new Executed(
                before.with(outcome.failure(), missing.or(() -> ClientAccess.wrongEndpoint(cluster, planned, done))),
                outcome);
    }
}
