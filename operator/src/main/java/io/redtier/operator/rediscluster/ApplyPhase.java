package io.redtier.operator.rediscluster;

import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import jakarta.inject.Singleton;
import java.util.Optional;

/** The third phase: applies the spec to the running Redis nodes, and then to the Kubernetes objects. Thread-safe. */
@Singleton
final class ApplyPhase {
    private final FleetRollouts fleet;
    private final LiveDirectives directives;
    private final RecoveryStep recovery;
    private final ModeChange modeChange;
    private final ResourceStep resources;

    /**
     * @param observed the last observation of this reconciliation
     * @param mayRoll whether the RedisCluster has a place for a rolling update that the operator itself causes
     * @param error what keeps the spec from being applied
     */
    record Applied(Observed observed, boolean mayRoll, ModeChange.Wait replicasWait, Optional<BlockingError> error) {}

    ApplyPhase(
            FleetRollouts fleet,
            LiveDirectives directives,
            RecoveryStep recovery,
            ModeChange modeChange,
            ResourceStep resources) {
        this.fleet = fleet;
        this.directives = directives;
        this.recovery = recovery;
        this.modeChange = modeChange;
        this.resources = resources;
    }

    Applied run(Reconciliation pass, Resolved resolved, Observed first) {
        boolean mayRoll = mayRoll(pass);
        Observed observed = recovery.grant(pass, directives.apply(pass, first, mayRoll));
        ModeChange.Wait wait =
                resolved.spec().holdsReplicas() && observed.error().isEmpty()
                        ? modeChange.advance(pass, observed)
                        : ModeChange.Wait.NONE;
        return new Applied(
                observed,
                mayRoll,
                wait,
                resources.apply(pass, observed, resolved.spec().window(), mayRoll));
    }

    /** Applies nothing. The time of a pause does not count toward an automatic recovery. */
    Applied skip(Reconciliation pass, Observed observed) {
        recovery.measure(pass.cluster, observed);
        return new Applied(observed, mayRoll(pass), ModeChange.Wait.NONE, observed.error());
    }

    private boolean mayRoll(Reconciliation pass) {
        return fleet.mayRoll(pass.cluster, pass.context.getPrimaryCache()::list);
    }
}
