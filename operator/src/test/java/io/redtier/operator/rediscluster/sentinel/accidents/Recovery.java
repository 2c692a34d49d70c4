package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.recovery.AutoRecovery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the operator's {@link AutoRecovery} against the model, and fails if it grants an approval too early. Mutable. */
final class Recovery {

    private final Tier tier;
    private final RedisCluster cluster;
    private final ClusterMemory memory = new ClusterMemory();
    private final AutoRecovery decisions = new AutoRecovery(memory, Duration.ofMinutes(1));
    private boolean enabled;

    Recovery(Tier tier, RedisCluster cluster) {
        this.tier = tier;
        this.cluster = cluster;
    }

    void enable() {
        AutoRecoverySpec spec = new AutoRecoverySpec();
        spec.setEnabled(true);
        cluster.getSpec().setAutoRecovery(spec);
        enabled = true;
    }

    boolean isEnabled() {
        return enabled;
    }

    void operatorStopped() {
        memory.drop(cluster.getMetadata().getUid());
    }

    /**
     * Returns the observation to act on, whose plan uses the grant if one is due.
     *
     * @param granted receives the description of the granted request
     */
    ClusterObservation observe(Function<RedisCluster, ClusterObservation> planner, Consumer<String> granted) {
        ClusterPods pods = new ClusterPods(List.of(), tier.size, List.of(), tier.readyPods());
        Function<RedisCluster, Observed> observer =
                subject -> new Observed(Optional.empty(), null, null, null, null, false, pods, planner.apply(subject));
        Observed seen = observer.apply(cluster);
        Optional<AutoRecovery.Grant> grant = decisions.decide(cluster, seen, observer, Tier.timeOf(tier.now));
        if (grant.isEmpty()) {
            return seen.nodes();
        }
        String what = grant.get().record().getAllows();
        tier.log("granted: " + what);
        if (!enabled) {
            throw tier.failure("an approval was granted without autoRecovery");
        }
        if (tier.isWritable()) {
            throw tier.failure("an approval was granted while clients could write");
        }
        granted.accept(what);
        return grant.get().observed().nodes();
    }
}
