package io.redtier.operator.rediscluster.observation;

import io.redtier.crds.conditions.RedisClusterConditions.VolumesDurable;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.DataVolumes.DeletedClaim;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.ShardStep.MoveSlots;
import io.redtier.operator.rediscluster.sharding.ShardStep.ReplacePod;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replaces pods whose PersistentVolumeClaim is being deleted, before an eviction does: replicas first, one at a time,
 * and a primary after a switchover. A pod that may hold the only copy of its data is deleted only after an approval,
 * whichever step wants to delete it. Pure.
 */
public final class VolumeReplacement {

    private final RedisCluster cluster;
    private final ClusterObservation observed;
    private final RollingUpdate pods;
    private final List<Affected> affected;

    private record Affected(NodeView node, DeletedClaim claim) {

        boolean hasPod() {
            return !node.uid().isEmpty() && !node.terminating();
        }

        ApprovalRequest approval() {
            return new ApprovalRequest(
                    ApprovalKind.RestartWithEmptyVolume,
                    ApprovalRequest.idOf("restart with an empty volume " + node.uid() + " " + claim.uid()),
                    "restart " + node.pod() + " with an empty volume and lose the data that only it holds",
                    "any data that exists only on " + node.pod());
        }
    }

    /**
     * The observation with the corrected plan.
     *
     * @param problem what to report; empty if no claim is being deleted
     */
    public record Result(ClusterObservation observation, Optional<Problem> problem) {}

    private VolumeReplacement(
            RedisCluster cluster, ClusterObservation observed, RollingUpdate pods, List<DeletedClaim> claims) {
        this.cluster = cluster;
        this.observed = observed;
        this.pods = pods;
        this.affected = claims.stream()
                .flatMap(claim -> observed.nodes().stream()
                        .filter(node -> node.pod().equals(claim.pod()))
                        .map(node -> new Affected(node, claim)))
                .toList();
    }

    /** Withholds the steps of the plan that would lose data, and adds the next step of the replacement. */
    public static Result plan(
            RedisCluster cluster, ClusterObservation observed, RollingUpdate pods, List<DeletedClaim> claims) {
        return new VolumeReplacement(cluster, observed, pods, claims).plan();
    }

    private Result plan() {
        if (affected.isEmpty()) {
            return new Result(observed, Optional.empty());
        }
        List<Affected> uncopied = affected.stream()
                .filter(one -> one.hasPod() && !isCopied(one.node()))
                .toList();
        // With replicas, a missing copy is expected to return, so an approval is offered only when a step needs it.
        List<Affected> last = uncopied.stream()
                .filter(one -> !hasReplicas() || isPlannedForDeletion(one))
                .toList();
        List<Step> withheld = observed.plan().steps().stream()
                .filter(step -> last.stream().anyMatch(one -> deletes(step, one) || addsSlots(step, one)))
                .toList();
        Problem problem = last.isEmpty() ? replacing() : lastCopies(last);
        Optional<Step> approved = last.stream()
                .filter(one -> one.approval().isTaken(ClusterSpec.approved(cluster)))
                .findFirst()
                .flatMap(one -> restart(one, one.approval().reason()));
        ClusterObservation guarded = observed.withhold(withheld);
        ClusterObservation next = approved.map(step -> ApprovalUse.used(guarded.with(step)))
                .or(() -> guarded.isCalm() ? nextStep().map(guarded::with) : Optional.empty())
                .orElse(guarded);
        boolean blocks = approved.isEmpty() && last.stream().anyMatch(this::isPlannedForDeletion);
        return new Result(blocks ? next.awaiting(problem) : next, Optional.of(problem));
    }

    /** Returns whether another running Redis node, or the source, has the data of this node. */
    private boolean isCopied(NodeView node) {
        if (node.isUp() && node.data().role() == Role.REPLICA && node.data().linkUp()) {
            return true;
        }
        if (observed.isReadOnlyCopy() || node.isPrimary()) {
            return observed.isReadOnlyCopy() && node.isBlank();
        }
        // An empty primary may have lost the very data that this node still has.
        return observed.plan().problems().isEmpty()
                && !observed.topology().groups().isEmpty()
                && observed.topology().ownership().stream().allMatch(slots -> slots.served() == Slots.COUNT)
                && observed.nodes().stream()
                        .filter(other -> observed.primaries().contains(other.pod()))
                        .allMatch(primary -> primary.data().keys() > 0);
    }

    /** A Redis Cluster keeps the replicas that a scale-in removes until the volumes are replaced. */
    private boolean hasReplicas() {
        return cluster.getSpec().getReplicas() > 0
                || observed.topology().groups().stream()
                        .anyMatch(group -> !group.replicas().isEmpty());
    }

    private boolean isPlannedForDeletion(Affected one) {
        return observed.plan().steps().stream().anyMatch(step -> deletes(step, one));
    }

    private static boolean deletes(Step step, Affected one) {
        String pod = one.node().pod();
        return (step instanceof Restart restart && restart.pod().name().equals(pod))
                || (step instanceof ReplacePod replace && replace.node().pod().equals(pod));
    }

    /** A migration that has begun is finished, because clients do not find all keys of its slots until then. */
    private static boolean addsSlots(Step step, Affected one) {
        return step instanceof MoveSlots move
                && !move.isBegun()
                && move.to().pod().equals(one.node().pod());
    }

    private Optional<Step> nextStep() {
        if (Following.hasCopy(cluster) && Following.isPromoting(cluster)) {
            return Optional.empty();
        }
        boolean complete = observed.health().whole()
                && pods.allServe()
                && observed.nodes().stream().noneMatch(NodeView::isWritingFiles);
        Optional<Step> restart = affected.stream()
                .filter(one -> one.hasPod() && isCopied(one.node()))
                .filter(one -> complete || isTheOnlyBrokenPod(one.node()))
                .findFirst()
                .flatMap(one -> restart(one, "its PersistentVolumeClaim is being deleted, and its data has a copy"));
        return restart.isPresent() || !complete ? restart : switchover();
    }

    private boolean isTheOnlyBrokenPod(NodeView node) {
        return pods.isOnlyPodDown(node.pod()) && !observed.loading().contains(node.pod());
    }

    private Optional<Step> switchover() {
        return observed.topology().groups().stream()
                .filter(group -> !group.replicas().isEmpty())
                .filter(group ->
                        affected.stream().anyMatch(one -> one.node().pod().equals(group.primary())))
                .flatMap(group ->
                        group.handover().apply("the primary's PersistentVolumeClaim is being deleted").stream())
                .findFirst();
    }

    private Optional<Step> restart(Affected one, String reason) {
        return pods.data().pods().stream()
                .filter(pod -> pod.name().equals(one.node().pod()))
                .findFirst()
                .map(pod -> new Restart(pod, reason));
    }

    private Problem replacing() {
        List<String> sentences = new ArrayList<>(List.of(beingDeleted(affected)));
        if (affected.stream().anyMatch(Affected::hasPod)) {
            sentences.add("The operator gives each pod a new volume as soon as its data has another copy and all"
                    + " other pods are ready. Do not delete these pods or drain their Kubernetes nodes");
        } else {
            sentences.add("A new pod starts when the claim is gone. If this persists, check the finalizers: kubectl"
                    + " describe pvc " + affected.get(0).claim().name() + " -n "
                    + cluster.getMetadata().getNamespace());
        }
        return new Problem(VolumesDurable.REPLACING_VOLUMES, String.join(". ", sentences));
    }

    private Problem lastCopies(List<Affected> last) {
        String volumes = last.stream().map(one -> one.claim().volume()).collect(Collectors.joining(" "));
        return new Problem(
                VolumesDurable.CLAIM_DELETED,
                beingDeleted(last) + ", and the data has no other copy. It is lost when the pod is deleted or"
                        + " evicted. To keep the volume: kubectl patch pv " + volumes
                        + " -p '{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}'. Then bind it again as"
                        + " docs/troubleshooting.md describes for ClaimDeleted. "
                        + (ClusterSpec.isSharded(cluster) && cluster.getSpec().getReplicas() == 0
                                ? "Or set replicas: 1, and the operator moves the data to new volumes"
                                : "Or save the data with a RedisBackup"),
                last.stream().map(Affected::approval).toList());
    }

    private static String beingDeleted(List<Affected> all) {
        String claims = all.stream().map(one -> one.claim().name()).collect(Collectors.joining(", "));
        return all.size() == 1
                ? "PersistentVolumeClaim " + claims + " is being deleted"
                : "PersistentVolumeClaims " + claims + " are being deleted";
    }
}
