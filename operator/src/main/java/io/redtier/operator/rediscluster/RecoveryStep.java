package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.recovery.AutoRecovery;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.status.StatusReport;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** Applies and reports the decisions of {@link AutoRecovery}. Thread-safe. */
@Singleton
final class RecoveryStep {

    private final AutoRecovery recovery;
    private final ObservationStep observation;
    private final StatusReport report;
    private final DiscardReport discards;
    private final Clock clock;

    RecoveryStep(
            ObservationStep observation,
            StatusReport report,
            DiscardReport discards,
            ClusterMemory memory,
            Clock clock,
            OperatorConfig config) {
        this.recovery = new AutoRecovery(memory, config.rediscluster().startGrace());
        this.observation = observation;
        this.report = report;
        this.discards = discards;
        this.clock = clock;
    }

    /** Returns the observation with another plan if a grant is due. A later observation would lose the grant. */
    Observed grant(Reconciliation pass, Observed seen) {
        Function<RedisCluster, Observed> observer =
                approved -> observation.observeAgain(approved, seen.error(), seen.needsCopies(), seen, pass.context);
        Optional<AutoRecovery.Grant> grant = recovery.decide(pass.cluster, seen, observer, clock.instant());
        if (grant.isEmpty() || !store(pass, grant.get().record())) {
            return seen;
        }
        discards.recordApproval(pass.cluster);
        return grant.get().observed();
    }

    void measure(RedisCluster cluster, Observed seen) {
        recovery.measure(cluster, seen, clock.instant());
    }

    private boolean store(Reconciliation pass, RecoveryStatus record) {
        if (record.equals(pass.cluster.getStatus().getLastRecovery())) {
            return true;
        }
        RedisClusterStatus status = Serialization.clone(pass.cluster.getStatus());
        status.setLastRecovery(record);
        boolean stored = report.store(pass.cluster, status, pass.context);
        if (stored) {
            discards.recordRecovery(pass.cluster, record);
        }
        return stored;
    }

    /** Returns the state with the time of each automatic recovery in its problems. */
    ClusterState explain(Reconciliation pass, ClusterState state) {
        Instant now = clock.instant();
        recovery.nextGrant(pass.cluster, state.plan())
                .filter(now::isBefore)
                .ifPresent(due -> pass.repeatWithin(Duration.between(now, due)));
        return state.withProblems(recovery.explain(pass.cluster, state.plan()));
    }
}
