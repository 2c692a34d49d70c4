package io.redtier.operator.rediscluster.sentinel;

import static io.redtier.operator.rediscluster.plan.DownAfterStep.LOWERED_MILLIS;

import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Restore;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans a shorter {@code down-after-milliseconds} for the time between a crash of the primary and the election of a
 * leader. The sentinels still detect the failure, elect a leader and choose the replica themselves. Pure.
 */
record CrashDetection(ClusterView view, TopologySpec spec) {

    /**
     * A sentinel skips replicas that lost their primary more than ten times {@code down-after-milliseconds} before the
     * sentinel noticed. Half of that time is left for the delay between the observation and the step.
     */
    private static final long RECENT_MILLIS = 5 * LOWERED_MILLIS;

    /** Returns the step that lowers the setting, if the primary has just crashed and the step is safe and useful. */
    Optional<Lower> lower() {
        List<String> monitored = view.watches().map(Watch::ip).distinct().toList();
        if (monitored.size() != 1 || !isWorthLowering() || view.watches().anyMatch(Watch::failingOver)) {
            return Optional.empty();
        }
        String ip = monitored.get(0);
        return crashed(ip).flatMap(primary -> {
            List<NodeView> replicas = view.nodes().stream()
                    .filter(node -> !node.pod().equals(primary.pod()))
                    .toList();
            List<SentinelView> slow = view.livingSentinels()
                    .filter(SentinelView::restoresDownAfter)
                    .filter(sentinel ->
                            sentinel.watch().filter(watch -> !isQuick(watch)).isPresent())
                    .toList();
            boolean reachesQuorum =
                    slow.size() + view.watches().filter(this::isQuick).count()
                            >= spec.settings().quorum();
            return !slow.isEmpty() && reachesQuorum && isAnyChoiceSafe(replicas, ip)
                    ? Optional.of(new Lower(
                            slow,
                            ip,
                            "the process of the primary " + primary.pod()
                                    + " has exited, and all replicas have the same data"))
                    : Optional.empty();
        });
    }

    /** Returns the steps that undo an interrupted {@link #lower}, for the time when there is a primary again. */
    List<Restore> restore() {
        return view.livingSentinels()
                .filter(sentinel -> sentinel.watch().filter(this::isLowered).isPresent())
                .map(sentinel -> new Restore(sentinel, spec.settings().downAfterMillis(), "there is a primary again"))
                .toList();
    }

    /** Returns the settings that a sentinel has after {@link #restore}. */
    SentinelSettings restored(Watch watch) {
        SentinelSettings now = watch.settings();
        return isLowered(watch)
                ? new SentinelSettings(
                        now.quorum(),
                        spec.settings().downAfterMillis(),
                        now.failoverTimeoutMillis(),
                        now.parallelSyncs())
                : now;
    }

    private boolean isWorthLowering() {
        return spec.sentinels() > 0 && spec.settings().downAfterMillis() > LOWERED_MILLIS;
    }

    private boolean isLowered(Watch watch) {
        return isWorthLowering() && watch.settings().downAfterMillis() == LOWERED_MILLIS;
    }

    private boolean isQuick(Watch watch) {
        return watch.suspicion().suspected() || watch.settings().downAfterMillis() <= LOWERED_MILLIS;
    }

    /** Returns the primary if its process is gone. A deleted pod no longer has the address, so its name is used. */
    private Optional<NodeView> crashed(String ip) {
        return view.nodeAt(ip)
                .or(() -> view.nodes().stream()
                        .filter(node -> node.pod().equals(view.lastPrimary()))
                        .findFirst())
                .filter(node -> node.state() == State.STOPPED || node.state() == State.DOWN);
    }

    /**
     * With the lower value, a sentinel also skips a replica that stalls for a second. That loses no data only if all
     * replicas that it knows have the same data. Their closed links prove that the offsets are final, and that the
     * pod's status is not outdated.
     */
    private boolean isAnyChoiceSafe(List<NodeView> replicas, String primaryIp) {
        Set<String> addresses = replicas.stream().map(NodeView::ip).collect(Collectors.toSet());
        return !replicas.isEmpty()
                && view.watches().allMatch(watch -> watch.replicas().equals(addresses))
                && replicas.stream()
                        .allMatch(node -> hasJustLost(node, primaryIp) && hasSameData(node, replicas.get(0)));
    }

    private static boolean hasJustLost(NodeView node, String primaryIp) {
        return node.isUp()
                && !node.terminating()
                && node.data().primaryHost().equals(primaryIp)
                && !node.data().linkUp()
                && !node.data().link().copying()
                && node.data().link().downMillis() <= RECENT_MILLIS;
    }

    private static boolean hasSameData(NodeView node, NodeView other) {
        return node.data().replicationId().equals(other.data().replicationId())
                && node.data().offset() == other.data().offset();
    }
}
