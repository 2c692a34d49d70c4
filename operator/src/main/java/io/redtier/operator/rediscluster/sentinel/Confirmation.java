package io.redtier.operator.rediscluster.sentinel;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PartitionStep.Confirm;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import io.redtier.operator.rediscluster.plan.SentinelView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a running primary stays the primary while most sentinels are cut off. Those sentinels may promote a
 * replica, and demote the primary without asking when they return. So the operator either gives the primary an epoch
 * that they cannot reach, or stops its writes. Pure.
 */
final class Confirmation {

    private final ClusterView view;
    private final TopologySpec spec;
    private final NodeView primary;
    private final CutOffPods cutOff;

    /** The record, if it is about this primary and no failover has happened since. */
    private final Optional<PrimaryEpoch> recorded;

    /** The reachable nodes that were promoted from the primary's history, and may have clients. */
    private final List<String> successors;

    Confirmation(ClusterView view, TopologySpec spec, NodeView primary) {
        this.view = view;
        this.spec = spec;
        this.primary = primary;
        this.cutOff = CutOffPods.of(view);
        this.recorded = view.recorded()
                .filter(epoch -> epoch.pod().equals(primary.pod()) && epoch.epoch() >= new Epochs(view).of(primary));
        this.successors = view.up().stream()
                .filter(node -> node.isPrimary() && node.isAheadOf(primary) && !view.wasOverruled(node))
                .map(NodeView::pod)
                .toList();
    }

    /** Returns the step that confirms the primary now; empty if none is needed, or an approval is missing. */
    Optional<Confirm> step() {
        if (!isNeeded()) {
            return Optional.empty();
        }
        if (approval().isTaken(spec.approved())) {
            return Optional.of(new Confirm(primary, approval().reason()));
        }
        return spec.confirmsAutomatically() && cutOff.machines().size() == 1 && successors.isEmpty()
                ? Optional.of(new Confirm(
                        primary,
                        unreachable() + ". If those sentinels have promoted a replica, the writes of its clients will"
                                + " be discarded"))
                : Optional.empty();
    }

    /** Returns the request for an approval; empty if the primary is confirmed, or needs no confirmation. */
    Optional<Problem> problem() {
        return isNeeded() && step().isEmpty()
                ? Optional.of(new Problem(
                        Degraded.PRIMARY_UNCONFIRMED,
                        unreachable() + ", so those sentinels may have replaced the primary " + primary.pod()
                                + (spec.fencing()
                                        ? ", which rejects writes while it lacks a replica"
                                        : ", whose writes would then be discarded")
                                + ". Restore the unreachable pods",
                        List.of(approval())))
                : Optional.empty();
    }

    /**
     * Returns the pods that the status is to record as unreachable.
     *
     * @param newEpoch whether the operator elects or confirms the primary now
     */
    List<String> unreachablePods(boolean newEpoch) {
        Stream<String> earlier = recorded.map(
                        epoch -> epoch.unreachable().stream().filter(pod -> hasNotFollowed(pod, epoch)))
                .orElseGet(this::overruledByPredecessor);
        return (newEpoch ? Stream.concat(cutOff.all().stream(), earlier) : earlier).toList();
    }

    /** A copy that an election gave up must not win after a later failover, unless that failover undid the election. */
    private Stream<String> overruledByPredecessor() {
        List<String> histories =
                List.of(primary.data().replicationId(), primary.data().previousReplicationId());
        return view.nodes().stream()
                .filter(node -> view.wasOverruled(node) && !view.wasOverruled(primary))
                .filter(node -> !node.isUp() || !histories.contains(node.data().replicationId()))
                .map(NodeView::pod);
    }

    private boolean hasNotFollowed(String pod, PrimaryEpoch epoch) {
        return view.nodes().stream().anyMatch(node -> node.pod().equals(pod) && !node.isInSyncWith(primary))
                || view.sentinels().stream().anyMatch(one -> one.pod().equals(pod) && !knows(one, epoch));
    }

    private static boolean knows(SentinelView sentinel, PrimaryEpoch epoch) {
        return sentinel.watch()
                .filter(watch -> watch.configEpoch() >= epoch.epoch())
                .isPresent();
    }

    private boolean isNeeded() {
        return cutOff.includeMajority(view, spec)
                && !(cutOff.redis().isEmpty() && successors.isEmpty())
                && recorded.filter(this::stillHolds).isEmpty();
    }

    /** A confirmation holds only while the sentinels that are cut off have not learned its epoch. */
    private boolean stillHolds(PrimaryEpoch epoch) {
        return epoch.unreachable().containsAll(cutOff.sentinels())
                && view.livingSentinels().noneMatch(sentinel -> mayHaveSpread(sentinel, epoch));
    }

    /**
     * A sentinel forgets the other sentinels when it receives the epoch. If it knows one that is unreachable now, the
     * partition was interrupted, however briefly. A new sentinel pod cannot tell whom its predecessor has met.
     */
    private boolean mayHaveSpread(SentinelView sentinel, PrimaryEpoch epoch) {
        if (sentinel.watch().isEmpty()) {
            return !epoch.isElection() && !epoch.unreachable().contains(sentinel.pod());
        }
        Set<String> reachable = view.livingSentinels().map(SentinelView::ip).collect(Collectors.toSet());
        return knows(sentinel, epoch)
                && !reachable.containsAll(sentinel.watch().orElseThrow().sentinels());
    }

    private ApprovalRequest approval() {
        String losers = String.join(
                ", ",
                Stream.concat(cutOff.redis().stream(), successors.stream()).toList());
        return ApprovalRequest.losing(
                ApprovalKind.ConfirmPrimary,
                ApprovalRequest.idOf("confirm " + primary.uid() + "="
                        + primary.data().replicationId() + " " + losers + " " + new Epochs(view).latest()),
                "confirm " + primary.pod() + " as the primary",
                "any data that exists only on " + losers);
    }

    private String unreachable() {
        return String.join(", ", cutOff.all()) + " cannot be reached on "
                + (cutOff.machines().size() == 1 ? "the Kubernetes node " : "the Kubernetes nodes ")
                + String.join(", ", cutOff.machines());
    }
}
