package io.redtier.operator.rediscluster.sentinel;

import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.PrimaryEpoch;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Configure;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Plans the steps that make all sentinels monitor the primary, in an epoch that no earlier primary has. Pure. */
final class SentinelPlanner {

    private final ClusterView view;
    private final TopologySpec spec;
    private final NodeView primary;
    private final Epochs epochs;
    /** The highest epoch of the sentinels that monitor the primary. */
    private final OptionalLong reported;

    private final List<NodeView> rivals;
    private final boolean elected;
    /** Whether a sentinel of the latest epoch would lead the others to a wrong address. */
    private final boolean misleading;

    private final long epoch;

    /** @param chosen whether the operator elects the primary in this plan */
    SentinelPlanner(ClusterView view, TopologySpec spec, NodeView primary, boolean chosen) {
        this.view = view;
        this.spec = spec;
        this.primary = primary;
        this.epochs = new Epochs(view);
        this.reported = view.watches()
                .filter(watch -> watch.ip().equals(primary.ip()))
                .mapToLong(Watch::configEpoch)
                .max();
        this.rivals = view.watches()
                .filter(this::isRival)
                .flatMap(watch -> view.nodeAt(watch.ip()).stream())
                .distinct()
                .toList();
        this.elected = chosen || !rivals.isEmpty() && agreement().isTaken(spec.approved());
        long latest = epochs.latest();
        this.misleading = latest > 0 && view.watches().anyMatch(w -> w.configEpoch() == latest && isLost(w));
        if (elected) {
            this.epoch = epochs.forElection();
        } else if (misleading || epochs.isSuperseded(primary) && epochs.areSentinelsBehind()) {
            this.epoch = latest + 1;
        } else {
            this.epoch = epochs.of(primary);
        }
    }

    /** Returns whether the operator elects the primary, automatically or with an approval. */
    boolean isElection() {
        return elected;
    }

    /** Returns what the status is to record; empty if the present record is to stay. */
    Optional<PrimaryEpoch> toRecord() {
        return spec.sentinels() == 0 || epoch < epochs.latest() || problem().isPresent()
                ? Optional.empty()
                : Optional.of(new PrimaryEpoch(
                        primary.pod(), epoch, elected ? "" : primary.data().replicationId()));
    }

    List<Step> steps() {
        return view.livingSentinels()
                .flatMap(sentinel -> whyMonitor(sentinel)
                        .<Step>map(reason -> new Monitor(sentinel, primary, spec.settings(), epoch, reason))
                        .or(() -> configure(sentinel))
                        .stream())
                .toList();
    }

    Optional<Problem> problem() {
        return rivals.isEmpty() || elected
                ? Optional.empty()
                : Optional.of(new Problem(
                        Degraded.SENTINELS_DISAGREE,
                        "the sentinels disagree: they monitor " + primary.pod()
                                + " and another node, and each may hold data that the other lacks; delete the pod (and"
                                + " volume) whose data you do not need",
                        List.of(agreement())));
    }

    private ApprovalRequest agreement() {
        List<NodeView> concerned = new ArrayList<>(rivals);
        concerned.add(primary);
        return ApprovalRequest.losing(
                ApprovalKind.MonitorPrimary,
                ApprovalRequest.idOf("watch", primary, concerned),
                "make all sentinels monitor " + primary.pod(),
                "any data that exists only on "
                        + rivals.stream().map(NodeView::pod).collect(Collectors.joining(", ")));
    }

    private Optional<String> whyMonitor(SentinelView sentinel) {
        if (sentinel.watch().isEmpty()) {
            return Optional.of("the sentinel monitors no primary");
        }
        Watch watch = sentinel.watch().get();
        if (!watch.ip().equals(primary.ip()) && (elected || isLost(watch) || cannotLearnEpoch(watch))) {
            return Optional.of("the sentinel monitors " + watch.ip() + ", which is not the primary");
        }
        if (misleading) {
            return Optional.of("another sentinel could give it the wrong primary");
        }
        return elected || watch.isCalm() && cannotLearnEpoch(watch)
                ? Optional.of("the sentinel does not know the primary's configuration epoch")
                : Optional.empty();
    }

    private Optional<Step> configure(SentinelView sentinel) {
        return sentinel.watch()
                .filter(watch -> watch.ip().equals(primary.ip()))
                .filter(watch -> !new CrashDetection(view, spec).restored(watch).equals(spec.settings()))
                .map(watch -> new Configure(sentinel, spec.settings(), "the sentinel's settings differ from the spec"));
    }

    /** A sentinel learns a later epoch from another sentinel, through a Redis node that both of them monitor. */
    private boolean cannotLearnEpoch(Watch watch) {
        boolean monitorsPrimary =
                watch.ip().equals(primary.ip()) || watch.replicas().contains(primary.ip());
        return watch.configEpoch() < epoch && (reported.orElse(0) < epoch || !monitorsPrimary);
    }

    /**
     * Returns whether a sentinel that monitors another address will not find the primary automatically. A sentinel with
     * an earlier epoch learns the later one, and a sentinel with a later epoch may be ahead of this observation.
     */
    private boolean isLost(Watch watch) {
        if (view.watches().anyMatch(Watch::failingOver) || watch.ip().equals(primary.ip())) {
            return false;
        }
        Optional<NodeView> watched = view.nodeAt(watch.ip());
        if (watched.isEmpty()) {
            return true;
        }
        boolean sameEpoch = reported.isEmpty() || watch.configEpoch() == reported.getAsLong();
        return watched.get().isUp() && sameEpoch && !isRival(watch);
    }

    /** Returns whether a sentinel monitors a second primary of the same epoch, which may hold data of its own. */
    private boolean isRival(Watch watch) {
        return !watch.ip().equals(primary.ip())
                && reported.isPresent()
                && watch.configEpoch() == epochs.of(primary)
                && view.nodeAt(watch.ip())
                        .filter(other -> other.isPrimary() && !other.isBlank() && !primary.isAheadOf(other))
                        .isPresent();
    }
}
