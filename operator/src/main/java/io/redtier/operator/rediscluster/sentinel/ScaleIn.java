package io.redtier.operator.rediscluster.sentinel;

import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Scale-in with a single primary: before data pods are removed, the primary has to be on one that stays, and these need
 * its data. Pure; immutable.
 *
 * @param primary the one that the plan names
 * @param current how many data pods the StatefulSet is to have so far; 0 while there is none
 */
public record ScaleIn(ClusterView view, TopologySpec spec, Optional<NodeView> primary, int current) {

    public ScaleIn {
        primary = primary.filter(NodeView::isPrimary);
    }

    /** How many data pods there have to be now. */
    public int podsNeeded() {
        boolean safe =
                primary.filter(this::stays).filter(NodeView::hasCurrentFiles).isPresent()
                        && replicas().allMatch(node -> node.isInSyncWith(primary.get()) && node.hasCurrentFiles());
        return current <= spec.dataPods() || safe ? spec.dataPods() : current;
    }

    /** The replicas that stay and are in sync: one of them is to be the next primary. */
    public List<NodeView> failoverCandidates() {
        return primary.map(leader ->
                        replicas().filter(node -> node.isInSyncWith(leader)).toList())
                .orElse(List.of());
    }

    /** Names of the pods to remove, which are not to be promoted, for there are others. */
    public Set<String> barred() {
        return failoverCandidates().isEmpty()
                ? Set.of()
                : view.nodes().stream()
                        .filter(node -> !stays(node))
                        .map(NodeView::pod)
                        .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the primary is on a pod that goes. */
    public boolean primaryGoes() {
        return primary.filter(node -> !stays(node)).isPresent();
    }

    /** What pods that are too many wait for, a sentence; empty when none is kept. */
    public Optional<String> describe() {
        int kept = podsNeeded() - spec.dataPods();
        return kept == 0
                ? Optional.empty()
                : Optional.of("scale-in cannot remove the last " + kept
                        + " of the Redis pods yet: the primary must be one of the first " + spec.dataPods()
                        + ", and the remaining replicas must be in sync with it");
    }

    /**
     * {@code plan}, or what is to be done first to bring the data of a RedisCluster without sentinels to a pod that stays.
     * Its volumes may come from one with replicas, and the last to lead there need not have been the first pod. Clients
     * are let in when that is done, so nobody writes meanwhile.
     */
    public static Plan relocateFirst(Plan plan, ClusterView view, TopologySpec spec) {
        Optional<NodeView> leaving =
                plan.primary().filter(node -> spec.sentinels() == 0 && node.ordinal() >= spec.dataPods());
        if (leaving.isEmpty()) {
            return plan;
        }
        NodeView source = leaving.get();
        Optional<NodeView> target = view.nodes().stream()
                .filter(node -> node.ordinal() < spec.dataPods() && !node.terminating())
                .filter(node -> source.isPrimary() && node.isInSyncWith(source) && node.hasCurrentFiles())
                .filter(node -> node.data().offset() >= source.data().offset())
                .findFirst();
        List<Step> steps = target.map(node -> List.<Step>of(
                        new Promote(
                                node, "the node has copied the data of " + source.pod() + ", which scale-in removes"),
                        new Replicate(source, node, "scale-in removes its pod")))
                .orElseGet(() -> plan.steps().stream()
                        .filter(step -> !(step instanceof LabelRole label
                                && label.role().equals(Labels.PRIMARY)))
                        .toList());
        return new Plan(target.or(plan::primary), steps, plan.problems());
    }

    private Stream<NodeView> replicas() {
        return view.nodes().stream().filter(this::stays).filter(node -> node != primary.orElse(null));
    }

    private boolean stays(NodeView node) {
        return node.ordinal() < spec.dataPods();
    }
}
