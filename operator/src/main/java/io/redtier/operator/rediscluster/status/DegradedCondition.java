package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.rediscluster.status.ConditionMessages.limits;
import static io.redtier.operator.rediscluster.status.ConditionMessages.missing;
import static io.redtier.operator.rediscluster.status.ConditionMessages.transfers;
import static io.redtier.operator.rediscluster.status.ConditionMessages.withApprovals;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.conditions.RedisClusterConditions.VolumesDurable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Formation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides whether a RedisCluster is degraded, and for which reason. Pure. */
final class DegradedCondition {

    private DegradedCondition() {}

    static StatusCondition degraded(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (found.failure().isPresent()) {
            return Degraded.STEP_FAILED.with(found.failure().get());
        }
        Optional<String> full = FullOfClients.describe(found.nodes());
        if (full.isPresent() && isOnlyFullOfClients(found)) {
            return Degraded.MAX_CLIENTS_REACHED.with(full.get()
                    + found.plan().problems().stream()
                            .filter(problem -> !problem.approvals().isEmpty())
                            .map(problem -> "; " + withApprovals(problem, cluster))
                            .collect(Collectors.joining()));
        }
        if (!found.plan().problems().isEmpty() && !Formation.isUnderWay(before)
                || found.plan().problems().stream().anyMatch(DegradedCondition::needsAPerson)) {
            Problem first = found.plan().problems().get(0);
            return Degraded.TYPE.because(
                    first.reason(),
                    Stream.concat(
                                    found.faults().unreadyNodes().stream(),
                                    found.plan().problems().stream().map(problem -> withApprovals(problem, cluster)))
                            .collect(Collectors.joining("; ")));
        }
        if (!found.limited().isEmpty()) {
            return Degraded.TYPE.because(
                    found.limited().get(0).issue().orElseThrow().reason(), Listing.clauses(limits(found)));
        }
        Optional<Problem> volumes = found.faults().deletedClaims();
        if (volumes.isPresent()
                && (found.shortcomings().isEmpty() || volumes.get().reason() == VolumesDurable.CLAIM_DELETED)) {
            return Degraded.TYPE.because(volumes.get().reason(), withApprovals(volumes.get(), cluster));
        }
        Optional<String> stall = found.rolloutHealth().stall();
        if (stall.isPresent() && !Formation.isUnderWay(before)) {
            return Degraded.ROLLOUT_STALLED.with(stall.get()
                    + (found.isComplete() ? "" : "; " + missing(cluster, found))
                    + ". For details, run: kubectl logs -l " + Labels.CLUSTER + "="
                    + cluster.getMetadata().getName() + " -n "
                    + cluster.getMetadata().getNamespace() + " --prefix");
        }
        List<String> loops = found.observation().transfers().describeLoops();
        if (!loops.isEmpty()) {
            return Degraded.SYNC_LOOP.with(Listing.clauses(loops));
        }
        if (found.observation().health().resizing() && !new PodTroubles(cluster, found).hasLostPods()) {
            return ClusterSpec.isSharded(cluster)
                    ? Degraded.RESHARDING.with("shards are being added or removed; every slot has its replicas")
                    : Degraded.SCALING_IN.with(Listing.clauses(found.shortcomings()) + transfers(found));
        }
        boolean isPlanned = found.rolloutHealth().planned()
                && found.faults().unreadyNodes().isEmpty()
                && found.rollout().rollingUpdate().troubles().isEmpty()
                && found.observation().sentinels().quorum().problem().isEmpty();
        return found.withoutSteps().isHealthy()
                        || Formation.isUnderWay(before)
                        || isPlanned
                        || isGainingRedundancy(cluster, found, before)
                ? Degraded.AS_EXPECTED.with("no redundancy has been lost unexpectedly")
                : Degraded.REDUNDANCY_LOST.with(missing(cluster, found));
    }

    /** Returns whether a former Standalone RedisCluster lacks only sentinels and replicas that have never been ready. */
    private static boolean isGainingRedundancy(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (!ClusterSpec.hasSentinels(cluster) || !found.serves()) {
            return false;
        }
        RollingUpdate update = found.rollout().rollingUpdate();
        boolean addsFirstReplicas = update.data().settled() == 1
                && found.primary()
                        .filter(node -> NodeView.ordinalOf(node.pod()) == 0)
                        .isPresent();
        boolean sentinelsWork = update.sentinels().pods().stream().allMatch(RollingPod::ready)
                && found.observation().sentinels().quorum().problem().isEmpty();
        boolean noLoss = !Degraded.TYPE.isTrueIn(before.getConditions())
                && Stream.ofNullable(before.getNodes())
                        .flatMap(List::stream)
                        .filter(node -> Boolean.TRUE.equals(node.getReady()))
                        .allMatch(node -> found.readyPods().contains(node.getPod()));
        return ClusterSpec.isBecomingSentinel(cluster) || (addsFirstReplicas && sentinelsWork && noLoss);
    }

    /** Returns whether Redis nodes at {@code maxclients} explain all that the planner waits for. */
    private static boolean isOnlyFullOfClients(ClusterState found) {
        return found.nodes().stream().filter(node -> !node.isUp()).count()
                        == FullOfClients.among(found.nodes()).size()
                && found.plan().problems().stream()
                        .allMatch(problem -> problem.reason() == Degraded.WAITING_FOR_FAILOVER
                                || problem.reason() == Degraded.WAITING_FOR_NODES);
    }

    /** Whether waiting can't help. */
    static boolean needsAPerson(Problem problem) {
        return Set.of(
                        Degraded.AMBIGUOUS_PRIMARY,
                        Degraded.SENTINELS_DISAGREE,
                        Degraded.DATA_AT_RISK,
                        Degraded.TWO_HISTORIES,
                        Degraded.DUPLICATE_NODE_ID)
                .contains(problem.reason());
    }
}
