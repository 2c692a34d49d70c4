package io.redtier.operator.rediscluster.rollout;

import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Data whose only copy is in the memory of one pod, and that is needed: it is lost with the process. Immutable.
 *
 * @param byPod what each of these pods holds, for people, by its name: "300 keys"
 * @param edit stands for the spec, so that an approval of one change is not valid for a later one
 * @param approved the {@link ApprovalRequest} that a person has allowed; empty when none
 * @param wayOut what a person can do instead of approving, a sentence
 */
public record SoleCopies(Map<String, String> byPod, String edit, String approved, String wayOut) {

    public SoleCopies {
        byPod = Map.copyOf(byPod);
    }

    boolean isIn(RollingPod pod) {
        return byPod.containsKey(pod.name());
    }

    /**
     * Whether a person allows that pods are replaced by ones of this template though nobody has a copy of their data.
     */
    public boolean isApproved(String template) {
        return id(template).equals(approved);
    }

    /** Returns the request that {@link #isApproved} checks, with its description. */
    public ApprovalRequest request(String template, String what, String discards) {
        return new ApprovalRequest(ApprovalKind.RestartWithoutCopy, id(template), what, discards);
    }

    /** One approval for all of them, which is valid for as long as it takes to replace them one by one. */
    private String id(String template) {
        return ApprovalRequest.idOf("restart without a copy " + edit + " " + template);
    }

    /** How to go on where replicas that are to go in the end can't take anybody's place. */
    Problem describeWithout(String template) {
        return new Problem(
                ConfigurationApplied.RESTART_NEEDS_APPROVAL,
                "excess replicas are kept until all other pods run with the new template",
                List.of(request(
                        template,
                        "remove them now and restart their primaries without a copy, "
                                + "losing the data that is only in memory",
                        "the data that is only in the memory of the primaries")));
    }

    /** Why {@code pods} are not replaced. */
    Problem describe(List<RollingPod> pods, String template) {
        String names = pods.stream().map(RollingPod::name).collect(Collectors.joining(", "));
        String held = pods.stream()
                .map(pod -> pod.name() + " (" + byPod.get(pod.name()) + ")")
                .collect(Collectors.joining(", "));
        return new Problem(
                ConfigurationApplied.RESTART_NEEDS_APPROVAL,
                "these pods are not restarted with the new template, because their "
                        + "memory holds the only copy of their data: " + held + ". " + wayOut,
                List.of(request(
                        template,
                        "restart " + names + " anyway and lose that data",
                        "the data that is only in the memory of " + names)));
    }
}
