package io.redtier.operator.rediscluster.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.RecoveryStatus;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.recovery.AutoRecovery.Grant;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import io.redtier.operator.status.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Runs {@link AutoRecovery} on the real planners, with a clock that the test advances. */
public final class RecoveryRun {

    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    public final RedisCluster cluster;
    public final Set<String> ready = new HashSet<>();
    private final Function<RedisCluster, ClusterObservation> planner;
    private AutoRecovery recovery;
    private Instant now = START;

    public RecoveryRun(RedisCluster cluster, Function<RedisCluster, ClusterObservation> planner) {
        this.cluster = cluster;
        this.planner = planner;
        cluster.getSpec().setAutoRecovery(new AutoRecoverySpec());
        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setConditions(Conditions.merge(null, List.of(Ready.SERVING.with("formed")), 1L, now));
        restartOperator();
    }

    void restartOperator() {
        recovery = new AutoRecovery(new ClusterMemory(), Duration.ofMinutes(1));
    }

    /** Reconciles every 5 s, and expects no grant. */
    public void waits(int seconds) {
        for (int passed = 0; passed < seconds; passed += 5) {
            assertThat(reconcile(() -> {})).as("the grant after %s s", passed).isEmpty();
            skip(5);
        }
    }

    void skip(int seconds) {
        now = now.plusSeconds(seconds);
    }

    public Grant grants() {
        Grant grant = reconcile(() -> {}).orElseThrow(() -> new AssertionError("no grant for " + plan()));
        cluster.getStatus().setLastRecovery(grant.record());
        return grant;
    }

    Optional<Grant> reconcile(Runnable betweenObservations) {
        Observed first = observe(cluster);
        betweenObservations.run();
        return recovery.decide(cluster, first, this::observe, now);
    }

    public Plan plan() {
        return planner.apply(cluster).plan();
    }

    public String message() {
        return recovery.explain(cluster, plan()).get(0).message();
    }

    Optional<Instant> nextGrant() {
        return recovery.nextGrant(cluster, plan());
    }

    public Optional<RecoveryStatus> completed() {
        Observed seen = observe(cluster);
        Rollout rollout = ApprovalCase.state(seen.nodes()).rollout();
        return RecoveryRecord.completed(
                cluster, ClusterState.of(Optional.empty(), rollout, seen.nodes(), seen.pods()), now);
    }

    private Observed observe(RedisCluster subject) {
        ClusterPods pods = new ClusterPods(List.of(), 0, List.of(), Set.copyOf(ready));
        return new Observed(Optional.empty(), null, null, null, null, false, pods, planner.apply(subject));
    }
}
