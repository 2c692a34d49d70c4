package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.fleet.Demand;
import io.redtier.operator.rediscluster.fleet.FleetMember;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.recovery.RecoveryRecord;
import io.redtier.operator.rediscluster.status.StartGrace;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The fourth phase: completes the plan with the next replacement of a pod, and decides what it has to report. Thread-safe. */
@Singleton
final class PlanPhase {
    private final RolloutStep rollout;
    private final RecoveryStep recovery;
    private final FleetRollouts fleet;
    private final StartGrace startGrace;
    private final Duration progressDeadline;
    private final Clock clock;

    /**
     * @param spreads whether the plan only improves the spread of the pods
     * @param recovery a new value for {@code status.lastRecovery}
     */
    record Planned(ClusterState state, boolean spreads, Optional<RecoveryStatus> recovery) {}

    PlanPhase(
            RolloutStep rollout,
            RecoveryStep recovery,
            FleetRollouts fleet,
            ClusterMemory memory,
            Clock clock,
            OperatorConfig config) {
        this.rollout = rollout;
        this.recovery = recovery;
        this.fleet = fleet;
        this.startGrace = new StartGrace(memory, config.rediscluster().startGrace());
        this.progressDeadline = config.rediscluster().progressDeadline();
        this.clock = clock;
    }

    Planned run(Reconciliation pass, Resolved resolved, Applied applied) {
        RedisCluster cluster = pass.cluster;
        RolloutStep.Replacements replacements = rollout.plan(pass, resolved.spec(), applied);
        ClusterState explained = recovery.explain(pass, replacements.state());
        Instant now = clock.instant();
        // The record of an administrator's approval is written together with status.acceptedApproval.
        Optional<RecoveryStatus> record = RecoveryRecord.approved(
                        cluster, replacements.state().plan(), now)
                .or(() -> RecoveryRecord.completed(cluster, explained, now));
        ClusterState state = startGrace.apply(cluster, explained, now);
        Demand demand = FleetMember.of(cluster, pass.context.getSecondaryResources(StatefulSet.class))
                .demand(
                        state,
                        resolved.spec().window(),
                        applied.observed().error().isEmpty(),
                        now.minus(progressDeadline));
        fleet.update(cluster, demand, pass.context.getPrimaryCache()::list);
        return new Planned(state, replacements.spreads(), record);
    }
}
