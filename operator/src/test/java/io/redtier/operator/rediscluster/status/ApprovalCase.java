package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.Views;
import io.redtier.operator.status.Conditions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A situation that needs an approval.
 *
 * @param reconcile runs the operator's code for the present annotations of {@code cluster}
 */
public record ApprovalCase(RedisCluster cluster, Supplier<Outcome> reconcile) {

    /** The input for the status, and whether the step that needs the approval is taken. */
    public record Outcome(ClusterState state, List<StatusCondition> conditions, boolean proceeds) {}

    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    /** Returns a case whose approval adds a step with this description to the plan. */
    public static ApprovalCase ofPlan(RedisCluster cluster, Supplier<ClusterObservation> observe, String step) {
        return new ApprovalCase(cluster, () -> {
            ClusterObservation observed = observe.get();
            return new Outcome(
                    state(observed), List.of(), observed.plan().steps().stream().anyMatch(one -> one.describe()
                            .matches(step)));
        });
    }

    /** Returns a case whose approval removes a blocking condition. */
    public static ApprovalCase ofCondition(RedisCluster cluster, Supplier<Optional<StatusCondition>> check) {
        return new ApprovalCase(cluster, () -> {
            Optional<StatusCondition> blocker = check.get();
            return new Outcome(state(healthy()), blocker.stream().toList(), blocker.isEmpty());
        });
    }

    /** Returns a case whose approval removes a blocking error. */
    public static ApprovalCase ofError(RedisCluster cluster, Supplier<Optional<BlockingError>> check) {
        return new ApprovalCase(cluster, () -> {
            Optional<BlockingError> error = check.get();
            return new Outcome(state(healthy(), error, rollout()), List.of(), error.isEmpty());
        });
    }

    public static ClusterObservation healthy() {
        return ClusterObservation.of(Specs.sentinel(), Views.healthy().view(), 3);
    }

    public static ClusterState state(ClusterObservation observed) {
        return state(observed, Optional.empty(), rollout());
    }

    static ClusterState state(ClusterObservation observed, Optional<BlockingError> error, Rollout rollout) {
        return new ClusterState(
                error, rollout, observed, Set.of(), Optional.empty(), Optional.empty(), KubernetesFaults.NONE);
    }

    static Rollout rollout(RollingPod... pods) {
        RollingSet data = new RollingSet("shop", pods.length, true, pods.length, "t1", false, List.of(pods));
        return new Rollout(new RollingUpdate(RollingSet.none(), data), false, Optional.empty(), false);
    }

    /** Sets the status, as for a RedisCluster that has been formed. */
    static RedisClusterStatus report(
            RedisCluster cluster, ClusterState state, List<StatusCondition> conditions, Instant now) {
        RedisClusterStatus before = Optional.ofNullable(cluster.getStatus()).orElseGet(RedisClusterStatus::new);
        before.setConditions(Conditions.merge(null, List.of(Ready.SERVING.with("formed")), 1L, now));
        cluster.setStatus(before);
        cluster.setStatus(StatusBuilder.assemble(cluster, state, conditions, List.of(), now));
        return cluster.getStatus();
    }
}
