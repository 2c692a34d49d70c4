package io.redtier.operator.rediscluster.execution;

import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Labels a replica as the primary as soon as sentinels have promoted it, so that the Service leads there. A reconciliation
 * does the same, but first waits for the answer of the node that was lost. Thread-safe.
 */
public final class PromotionLabels {

    private final TopologyObserver observer;
    private final PlanExecution execution;

    public PromotionLabels(TopologyObserver observer, PlanExecution execution) {
        this.observer = observer;
        this.execution = execution;
    }

    /**
     * @param nodes as they were last observed
     * @param address of the promoted replica
     */
    void apply(String namespace, ClusterCredentials credentials, List<NodeView> nodes, String address) {
        nodes.stream()
                .filter(node -> node.ip().equals(address) && !node.terminating())
                .findFirst()
                .filter(node -> observer.isPrimary(node, credentials))
                .ifPresent(node -> execution.executeUrgent(
                        new Plan(Optional.of(node), steps(nodes, node), List.of()), namespace, credentials));
    }

    /**
     * The others first: the Service never has two to choose from. Labels may have changed since the nodes were observed, so each
     * is written again.
     */
    static List<Step> steps(List<NodeView> nodes, NodeView promoted) {
        List<Step> steps = new ArrayList<>();
        for (NodeView node : nodes) {
            if (node != promoted && !node.roleLabel().isEmpty() && !node.terminating()) {
                steps.add(new LabelRole(node, Labels.REPLICA, "a sentinel announced " + promoted.pod()));
            }
        }
        steps.add(new LabelRole(promoted, Labels.PRIMARY, "a sentinel announced this node as the primary"));
        return steps;
    }
}
