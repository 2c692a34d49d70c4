package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.rediscluster.drain.DrainStep;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.model.AnnouncedHostnames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.placement.SpreadStep;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.replacement.RolloutFacts;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.sharding.ShardStep.Handover;
import java.time.Instant;
import java.util.Optional;

/** Looks up the facts about a step in Kubernetes. Valid for one reconciliation. */
record RolloutLookups(
        Reconciliation pass,
        ClusterPods observed,
        ReplacementCheck check,
        SpreadStep moves,
        PlanExecution execution,
        RollingUpdate pods,
        Instant now)
        implements RolloutFacts.Lookups {

    /** A switchover that a user has requested does not wait. */
    @Override
    public boolean awaitsDnsCaches(Step step) {
        return step instanceof Handover handover
                && AnnouncedHostnames.areOn(pass.cluster)
                && ClusterSpec.failoverRequest(pass.cluster, now).isEmpty()
                && pass.context
                        .getSecondaryResourcesAsStream(Pod.class)
                        .filter(pod -> pod.getMetadata()
                                .getName()
                                .equals(handover.replica().pod()))
                        .anyMatch(pod -> AnnouncedHostnames.mayBeCached(pod, now));
    }

    @Override
    public boolean isEvictable(String primary) {
        return pass.context
                .getSecondaryResourcesAsStream(Pod.class)
                .noneMatch(pod -> pod.getMetadata().getName().equals(primary) && DrainStep.isProtected(pod));
    }

    @Override
    public Optional<String> rejection(Step step) {
        return check.ofStep(step);
    }

    @Override
    public Optional<String> refusingBudget(String pod) {
        return execution.refusingBudget(pass.cluster.getMetadata().getUid(), pod);
    }

    @Override
    public Optional<Step> spread(ClusterObservation nodes) {
        return moves.next(pass.cluster, observed, nodes.topology().ownership(), pods, pass.context);
    }
}
