package io.redtier.operator.rediscluster.sharding;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.PodSentences;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.sharding.ShardStep.Attach;
import io.redtier.operator.rediscluster.sharding.ShardStep.Forget;
import io.redtier.operator.rediscluster.sharding.ShardStep.LabelShard;
import io.redtier.operator.rediscluster.sharding.ShardStep.MeetAll;
import io.redtier.operator.rediscluster.sharding.ShardStep.ReplacePod;
import io.redtier.operator.rediscluster.sharding.ShardStep.Takeover;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans the steps for a RedisCluster in Cluster mode that follows a source, until its promotion is complete. The Redis
 * nodes replicate without the operator. This planner keeps them connected to each other, so that they all learn of a
 * promotion immediately. Pure.
 */
public final class CopyPlanner {

    private final ShardsView view;
    private final ShardsSpec spec;
    private final SourceLayout layout;
    private final List<CopiedShard> shards;

    public CopyPlanner(ShardsView view, ShardsSpec spec, SourceLayout layout) {
        this.view = view;
        this.spec = spec;
        this.layout = layout;
        this.shards = CopiedShard.of(view, layout);
    }

    /** @param promoting whether the promotion is recorded, so that the plan has to complete it */
    public Plan plan(boolean promoting) {
        List<Step> steps = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        for (CopiedShard shard : shards) {
            if (promoting && !shard.promoted()) {
                resumePromotion(shard, steps, problems);
            } else if (!promoting && shard.promoted()) {
                problems.add(new Problem(
                        Degraded.PROMOTED_MANUALLY,
                        "slots " + shard.slots() + " no longer follow the source, because a Redis node took them over."
                                + " Set spec.source.promote to Force, or recreate the RedisCluster"));
            }
        }
        boolean takesOver = !steps.isEmpty();
        meet().ifPresent(steps::add);
        if (promoting) {
            shards.stream().filter(CopiedShard::promoted).forEach(shard -> attachReplicas(shard, steps));
        }
        if (!takesOver) {
            shards.stream().filter(shard -> !shard.promoted()).forEach(shard -> replacePods(shard, steps, problems));
            steps.addAll(forgets());
        }
        if (!promoting) {
            shards.stream().filter(shard -> !shard.promoted()).forEach(shard -> label(shard, steps));
        }
        return new Plan(Optional.empty(), steps, problems);
    }

    /** Returns the Redis nodes that a promotion makes primaries, and the steps that do so. */
    public SourceCopy copy() {
        boolean promoted = shards.stream().allMatch(CopiedShard::promoted);
        List<ShardNode> followers =
                shards.stream().flatMap(shard -> follower(shard).stream()).toList();
        if (followers.size() < shards.size() || !areLinked(followers)) {
            return new SourceCopy(List.of(), List.of(), promoted);
        }
        List<Step> promotion = shards.stream()
                .filter(shard -> !shard.promoted())
                .<Step>map(shard -> new Takeover(followers.get(shard.number()), promotionReason(shard)))
                .toList();
        return new SourceCopy(followers.stream().map(ShardNode::node).toList(), promotion, promoted);
    }

    /** Returns one sentence for everything that the copy lacks. */
    public List<String> shortcomings() {
        PodSentences pods = new PodSentences();
        view.nodes().stream().filter(spec::keeps).forEach(node -> shortcoming(node)
                .ifPresent(what -> pods.add(node.pod(), what)));
        return pods.all();
    }

    /**
     * Returns how many pods there have to be. Excess pods stay until each shard has a connected Redis node that remains.
     *
     * @param current how many pods the StatefulSet has
     * @param copied whether the copy has ever been complete
     */
    public int podsNeeded(int current, boolean copied) {
        boolean safe = !copied
                || shards.stream().allMatch(shard -> shard.followers().stream()
                        .anyMatch(node -> spec.keeps(node) && CopiedShard.isConnected(node)));
        return safe ? spec.pods() : Math.max(current, spec.pods());
    }

    private Optional<String> shortcoming(ShardNode node) {
        if (!node.isUp()) {
            return ShardsHealth.silence(node);
        }
        if (shards.get(layout.shardOf(node)).promoted()) {
            return Optional.empty();
        }
        if (!layout.isFollowedBy(node)) {
            return Optional.of("has no shard of the source yet");
        }
        if (!CopiedShard.holdsCopy(node)) {
            return Optional.of("has no copy of its shard yet");
        }
        return CopiedShard.isConnected(node) ? Optional.empty() : Optional.of("is not in sync with the source");
    }

    /** An empty Redis node is not chosen while another pod of its shard may hold the copy. */
    private Optional<ShardNode> follower(CopiedShard shard) {
        if (shard.promoted()) {
            return view.up().stream()
                    .filter(node -> node.slots().intersects(shard.slots()))
                    .findFirst();
        }
        return shard.candidates().stream()
                .filter(node -> CopiedShard.holdsCopy(node)
                        || shard.unseen(spec.persistent()).isEmpty())
                .max(Comparator.comparing(spec::keeps)
                        .thenComparingLong(this::links)
                        .thenComparingInt(node -> -node.node().ordinal()));
    }

    /** The operator was interrupted after it had recorded the promotion, or a Redis node failed at that moment. */
    private void resumePromotion(CopiedShard shard, List<Step> steps, List<Problem> problems) {
        Optional<ShardNode> newest = shard.newest();
        if (newest.isEmpty()) {
            problems.add(
                    new Problem(Degraded.WAITING_FOR_NODES, "the promotion waits for a pod of slots " + shard.slots()));
            return;
        }
        ShardNode node = newest.get();
        List<ShardNode> unseen = shard.unseen(spec.persistent());
        ApprovalRequest approval = ApprovalRequests.takeover(node, shard.slots(), unseen);
        if (CopiedShard.isConnected(node) || (CopiedShard.holdsCopy(node) && unseen.isEmpty())) {
            steps.add(new Takeover(node, promotionReason(shard)));
        } else if (approval.isTaken(spec.approved())) {
            steps.add(new Takeover(node, approval.reason()));
        } else {
            problems.add(new Problem(
                    Degraded.WAITING_FOR_NODES,
                    "the promotion of slots " + shard.slots() + " waits, because " + node.pod()
                            + " may lack data. Make the source or the other pods of this shard reachable",
                    List.of(approval)));
        }
    }

    /** Valkey does not follow a new primary that it met only moments ago, because it does not know its shard ID yet. */
    private void attachReplicas(CopiedShard shard, List<Step> steps) {
        follower(shard).ifPresent(primary -> shard.pods().stream()
                .filter(node -> node.primaryId().equals(SourceLayout.placeholder(shard.number())))
                .filter(node -> node.entryOf(primary.id())
                        .filter(ClusterNodesEntry::primary)
                        .isPresent())
                .forEach(node -> steps.add(new Attach(node, primary, "the Redis node still replicates the source"))));
    }

    private static String promotionReason(CopiedShard shard) {
        return "the RedisCluster is promoted, and this Redis node holds the copy of slots " + shard.slots();
    }

    /**
     * Redis takes a new address from gossip only for a node that it considers failed, and with the long node timeout no node
     * ever is. So every pair meets directly.
     */
    private Optional<Step> meet() {
        List<ShardNode> members = view.up().stream()
                .filter(node -> !node.primaryId().isEmpty() || !node.slots().isEmpty())
                .toList();
        return areLinked(members)
                ? Optional.empty()
                : Optional.of(new MeetAll(members, "some of the Redis nodes are not connected to each other"));
    }

    private static boolean areLinked(List<ShardNode> nodes) {
        return nodes.stream().allMatch(node -> nodes.stream().allMatch(node::isLinkedWith));
    }

    private long links(ShardNode node) {
        return view.up().stream().filter(node::isLinkedWith).count();
    }

    /**
     * Redis reads the placeholders only when it starts. A pod that started during the checks is empty and is replaced
     * immediately. After the relay's address has changed, one pod of each shard is replaced at a time.
     */
    private void replacePods(CopiedShard shard, List<Step> steps, List<Problem> problems) {
        List<ShardNode> running = shard.pods().stream()
                .filter(node -> node.isUp() && !node.node().terminating() && spec.keeps(node))
                .toList();
        running.stream()
                .filter(ShardNode::isBlank)
                .forEach(node -> steps.add(
                        new ReplacePod(node, "the empty Redis node started before the source's shards were known")));
        Optional<ShardNode> outdated = running.stream().filter(this::isOutdated).findFirst();
        if (outdated.isEmpty()) {
            return;
        }
        ShardNode node = outdated.get();
        boolean othersHoldCopy =
                shard.followers().stream().anyMatch(other -> other != node && CopiedShard.holdsCopy(other));
        if (spec.persistent() || othersHoldCopy || !CopiedShard.holdsCopy(node)) {
            if (shard.pods().stream().filter(spec::keeps).allMatch(running::contains)) {
                steps.add(new ReplacePod(node, "the Redis node has an outdated address of the relay"));
            }
        } else {
            problems.add(new Problem(
                    Degraded.DATA_AT_RISK,
                    node.pod() + " has an outdated address of the relay, and the only copy of its shard."
                            + " If the source still has the data, delete the pod"));
        }
    }

    private boolean isOutdated(ShardNode node) {
        return layout.isFollowedBy(node)
                && node.entryOf(node.primaryId())
                        .filter(entry -> !entry.ip().equals(layout.relay()))
                        .isPresent();
    }

    /** Forgets the node IDs of pods that lost their volumes. */
    private List<Step> forgets() {
        List<ShardNode> up = view.up();
        if (up.size() < view.nodes().size()) {
            return List.of();
        }
        Set<String> ids = up.stream().map(ShardNode::id).collect(Collectors.toSet());
        return up.stream()
                .flatMap(node -> node.entries().stream())
                .filter(entry -> !entry.primary() && !ids.contains(entry.id()))
                .map(ClusterNodesEntry::id)
                .distinct()
                .<Step>map(id -> new Forget(
                        up.stream().filter(node -> node.entryOf(id).isPresent()).toList(),
                        id,
                        "no pod has this node ID any more"))
                .toList();
    }

    private static void label(CopiedShard shard, List<Step> steps) {
        String reason = "the Redis node replicates slots " + shard.slots() + " from the source";
        for (ShardNode node : shard.followers()) {
            if (!node.node().roleLabel().equals(Labels.REPLICA)) {
                steps.add(new LabelRole(node.node(), Labels.REPLICA, reason));
            }
            if (!node.placement().shardLabel().equals(String.valueOf(shard.number()))) {
                steps.add(new LabelShard(node, shard.number(), reason));
            }
        }
    }
}
