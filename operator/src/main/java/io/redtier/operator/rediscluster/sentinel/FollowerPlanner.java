package io.redtier.operator.rediscluster.sentinel;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.FollowRelay;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.PodSentences;
import io.redtier.operator.rediscluster.plan.ReplicationGroup;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans the steps for a RedisCluster in Standalone or Sentinel mode that follows a source. One Redis node, the follower,
 * replicates from the relay, and the others replicate from the follower. The sentinels monitor nothing until the
 * promotion, because they would fail over a primary that reports the replica role. Pure; immutable.
 *
 * @param relayHost empty until the source has passed the checks
 */
public record FollowerPlanner(ClusterView view, TopologySpec spec, Optional<String> relayHost, int relayPort) {

    /** Returns the Redis node that replicates from the relay, unless another one has to take its place. */
    public Optional<NodeView> follower() {
        return choice().filter(this::replicatesFromRelay);
    }

    /** Returns the next steps. The plan's primary is the follower. */
    public Plan plan() {
        List<Problem> problems = view.up().stream()
                .filter(this::hasOwnWrites)
                .map(node -> new Problem(
                        Degraded.DATA_AT_RISK,
                        node.pod() + " runs as a primary although the RedisCluster is not promoted. It is not"
                                + " attached to the source, because that would erase its writes",
                        List.of(erasure(node))))
                .toList();
        Optional<NodeView> choice = choice();
        if (choice.isEmpty()) {
            return new Plan(Optional.empty(), List.of(), problems);
        }
        NodeView follower = choice.get();
        List<Step> steps = new ArrayList<>(labels(follower));
        if (!replicatesFromRelay(follower)) {
            steps.add(follow(follower, Optional.empty(), "no other Redis node has a more recent copy"));
        }
        candidates()
                .filter(node -> node != follower && !node.replicates(follower))
                .forEach(node -> steps.add(new Replicate(node, follower, follower.pod() + " follows the source")));
        if (steps.isEmpty() && !stays(follower)) {
            handover(follower, "scale-in removes the pod that follows the source")
                    .ifPresent(steps::add);
        }
        return new Plan(choice, steps, problems);
    }

    /** Returns the steps that make the follower the primary; empty without a follower. */
    public List<Step> promotion() {
        List<Step> steps = new ArrayList<>();
        follower().ifPresent(follower -> {
            String reason = "the RedisCluster is promoted";
            steps.add(new Promote(follower, reason));
            view.livingSentinels()
                    .forEach(sentinel -> steps.add(new Monitor(sentinel, follower, spec.settings(), reason)));
        });
        return steps;
    }

    /** Returns the follower with the replicas that are in sync with it, for rolling updates. */
    public Optional<ReplicationGroup> group() {
        return follower()
                .map(follower -> new ReplicationGroup(
                        follower.pod(),
                        view.nodes().stream()
                                .filter(node -> node.isInSyncWith(follower))
                                .map(NodeView::pod)
                                .toList(),
                        reason -> handover(follower, reason)));
    }

    /**
     * Returns how many Redis pods are needed now. Excess pods are kept until the remaining ones have the copy.
     *
     * @param current how many pods the StatefulSet has so far
     */
    public int podsNeeded(int current) {
        boolean needed = view.nodes().stream().anyMatch(node -> !stays(node) && !node.isBlank())
                && follower().filter(node -> stays(node) && !node.isBlank()).isEmpty();
        return needed ? Math.max(current, spec.dataPods()) : spec.dataPods();
    }

    /** Returns one sentence for everything that the topology lacks. */
    public List<String> shortcomings() {
        Optional<NodeView> follower = follower();
        List<String> missing = new ArrayList<>();
        if (follower.filter(node -> node.data().linkUp()).isEmpty()) {
            missing.add("no Redis node is in sync with the source");
        }
        PodSentences pods = new PodSentences();
        view.nodes().stream()
                .filter(node -> stays(node) && node != follower.orElse(null))
                .forEach(node -> (follower.isPresent()
                                ? TopologyHealth.lack(node, follower.get())
                                : TopologyHealth.silence(node))
                        .ifPresent(what -> pods.add(node.pod(), what)));
        missing.addAll(pods.all());
        long sentinels = view.livingSentinels().count();
        if (sentinels < spec.sentinels()) {
            missing.add(sentinels + " of " + spec.sentinels() + " sentinels answer");
        }
        return missing;
    }

    /** A connected follower holds what the source holds. Otherwise the most recent copy follows the source. */
    private Optional<NodeView> choice() {
        if (relayHost.isEmpty()) {
            return Optional.empty();
        }
        Optional<NodeView> connected = candidates()
                .filter(node -> replicatesFromRelay(node) && node.data().linkUp())
                .max(Comparator.comparingLong(node -> node.data().offset()));
        // A node that is loading hides its role and its data: it may be the follower, or hold the most recent copy.
        if (connected.isPresent() || view.nodes().stream().anyMatch(node -> node.state() == State.LOADING)) {
            return connected;
        }
        return candidates()
                .filter(node -> candidates().noneMatch(other -> isMoreRecent(other, node)))
                .min(Comparator.comparing((NodeView node) -> !replicatesFromRelay(node))
                        .thenComparing(node -> node.data().role() == NodeView.Role.PARKED)
                        .thenComparing(node -> !node.roleLabel().equals(Labels.PRIMARY))
                        .thenComparing(NodeView::ordinal));
    }

    /** Data that was loaded from an append-only file has no offset. */
    private static boolean isMoreRecent(NodeView first, NodeView second) {
        return first.isAheadOf(second)
                || first.data().offset() > 0 && second.data().offset() == 0;
    }

    private Stream<NodeView> candidates() {
        return view.up().stream().filter(node -> !node.terminating() && !hasOwnWrites(node));
    }

    private boolean hasOwnWrites(NodeView node) {
        return node.isPrimary() && node.data().keys() > 0 && !erasure(node).isTaken(spec.approved());
    }

    private static ApprovalRequest erasure(NodeView node) {
        return new ApprovalRequest(
                ApprovalKind.FollowSource,
                ApprovalRequest.idOf("follow", node, List.of(node)),
                "let " + node.pod() + " follow the source; its own writes will be lost",
                "the writes that " + node.pod() + " accepted");
    }

    private List<Step> labels(NodeView follower) {
        List<Step> steps = new ArrayList<>();
        view.nodes().stream()
                .filter(node -> node != follower && !node.uid().isEmpty() && !node.terminating())
                .filter(node -> node.roleLabel().equals(Labels.PRIMARY)
                        || node.roleLabel().isEmpty() && node.replicates(follower))
                .forEach(
                        node -> steps.add(new LabelRole(node, Labels.REPLICA, follower.pod() + " follows the source")));
        // The Service routes to the follower before the promotion, so that clients need not wait for endpoints.
        if (!follower.roleLabel().equals(Labels.PRIMARY)) {
            steps.add(new LabelRole(follower, Labels.PRIMARY, "the node will be the primary"));
        }
        return steps;
    }

    private Optional<Step> handover(NodeView follower, String reason) {
        return candidates()
                .filter(node -> stays(node) && node.isCloseBehind(follower))
                .findFirst()
                .map(node -> follow(node, Optional.of(follower), reason));
    }

    private Step follow(NodeView node, Optional<NodeView> former, String reason) {
        return new FollowRelay(node, relayHost.orElseThrow(), relayPort, former, reason);
    }

    private boolean replicatesFromRelay(NodeView node) {
        return relayHost.equals(Optional.of(node.data().primaryHost()));
    }

    private boolean stays(NodeView node) {
        return node.ordinal() < spec.dataPods();
    }
}
