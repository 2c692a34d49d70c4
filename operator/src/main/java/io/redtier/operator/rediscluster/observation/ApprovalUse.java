package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.Plan;
import java.util.function.Function;

/**
 * Determines whether a plan uses the approval in the annotation. A request also disappears when the Redis nodes change,
 * so the approval counts as used only if the plan without the annotation still asks for it. Pure.
 */
final class ApprovalUse {

    private ApprovalUse() {}

    /** Returns the result of {@code planner}, with {@link Plan#approved} set until the status records the approval. */
    static ClusterObservation observe(RedisCluster cluster, Function<RedisCluster, ClusterObservation> planner) {
        ClusterObservation observed = planner.apply(cluster);
        Plan plan = observed.plan();
        String id = ClusterSpec.approved(cluster);
        boolean used = !id.isEmpty()
                && cluster.getStatus() != null
                && !id.equals(cluster.getStatus().getAcceptedApproval())
                && !requests(plan, id)
                && requests(planner.apply(withoutApproval(cluster)).plan(), id);
        return used ? used(observed) : observed;
    }

    /** Returns the observation with {@link Plan#approved} set. */
    static ClusterObservation used(ClusterObservation observed) {
        Plan plan = observed.plan();
        return observed.with(new Plan(plan.primary(), plan.steps(), plan.problems(), plan.epoch(), true));
    }

    private static boolean requests(Plan plan, String id) {
        return plan.problems().stream()
                .flatMap(problem -> problem.approvals().stream())
                .anyMatch(request -> request.isTaken(id));
    }

    private static RedisCluster withoutApproval(RedisCluster cluster) {
        RedisCluster copy = new RedisCluster();
        copy.setMetadata(cluster.getMetadata()
                .edit()
                .removeFromAnnotations(ClusterSpec.APPROVE)
                .build());
        copy.setSpec(cluster.getSpec());
        copy.setStatus(cluster.getStatus());
        return copy;
    }
}
