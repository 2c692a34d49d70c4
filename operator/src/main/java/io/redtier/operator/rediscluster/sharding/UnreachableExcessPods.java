package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Surplus pods that do not answer and may hold data: they stay until they do, or until a person has approved. Pure. */
record UnreachableExcessPods(ShardsView view, ShardsSpec spec) {

    /** Whether there are none. */
    boolean isEmpty() {
        return nodes().findAny().isEmpty();
    }

    /** The view without them, if a person has approved their removal. */
    ShardsView withoutReleased() {
        if (letGo().filter(approval -> approval.isTaken(spec.approved())).isEmpty()) {
            return view;
        }
        return view.without(nodes().toList());
    }

    /** What to say of them, except for those that are shutting down. */
    Optional<Problem> problem() {
        String pods = nodes().filter(node -> !node.node().terminating() || !node.isUp() && !node.isStopped())
                .map(ShardNode::pod)
                .collect(Collectors.joining(", "));
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        Degraded.WAITING_FOR_NODES,
                        "scale-in is blocked until these excess pods report what data they hold: " + pods
                                + ". Until then, no excess pod is removed or switched over. Check why they are not"
                                + " running (kubectl describe pod)",
                        letGo().stream().toList()));
    }

    private Stream<ShardNode> nodes() {
        return view.nodes().stream().filter(node -> !spec.keeps(node) && node.mayHoldUnseenData(spec.persistent()));
    }

    /** Not before all slots have an owner, for they may have the last copy. */
    private Optional<ApprovalRequest> letGo() {
        List<ShardNode> unseen = nodes().toList();
        return unseen.isEmpty() || !SlotOwnership.of(view).ownedByAbsent().isEmpty()
                ? Optional.empty()
                : Optional.of(ApprovalRequests.letGo(unseen, view.nodes()));
    }
}
