package io.redtier.operator.rediscluster.status;

import io.redtier.crds.conditions.FeatureConditions.MemoryAtRisk;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.conditions.RedisClusterConditions.Progressing;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.RedisClusterConditions.TopologyHealthy;
import io.redtier.crds.conditions.RedisClusterConditions.VolumesDurable;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Formation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.TemplateRollback.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the five conditions of a RedisCluster from its observed state. Pure. */
public final class ClusterConditions {

    private ClusterConditions() {}

    public static List<StatusCondition> of(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        return List.of(
                ready(cluster, found, before),
                progressing(cluster, found, before),
                degraded(cluster, found, before),
                topologyHealthy(found),
                configurationApplied(cluster, found));
    }

    /** Whether the cluster has never been complete yet. A cluster that has been is ready again as soon as it serves. */
    static boolean isForming(RedisClusterStatus before) {
        return Formation.isUnderWay(before);
    }

    static StatusCondition ready(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        Optional<BlockingError> failing = found.whyWritesFail();
        if (failing.isPresent() && (found.isHealthy() || found.serves() && !isForming(before))) {
            return Ready.TYPE.because(failing.get().reason(), failing.get().message());
        }
        if (found.isHealthy()) {
            return Ready.SERVING.with(found.whoServes() + ", all nodes are serving");
        }
        if (isForming(before)) {
            return Ready.FORMING.with("the cluster is being formed: " + missing(cluster, found));
        }
        Optional<String> full = found.primariesFullOfClients();
        if (full.isPresent()) {
            return Ready.MAX_CLIENTS_REACHED.with(full.get());
        }
        return found.serves()
                ? Ready.SERVING.with(found.whoServes() + "; " + missing(cluster, found))
                : ClusterSpec.isSharded(cluster)
                        ? Ready.SLOTS_UNSERVED.with("some slots have no serving primary: " + missing(cluster, found))
                        : Ready.NO_PRIMARY.with("no node accepts writes: " + missing(cluster, found));
    }

    private static StatusCondition progressing(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (ClusterSpec.isPaused(cluster)) {
            return Progressing.PAUSED.with("spec.paused is set: the operator makes no changes until it is removed");
        }
        String steps =
                found.plan().steps().stream().map(Step::describe).collect(Listing.names()) + found.awaitedBudget();
        if (found.rollingOut()) {
            String how = found.rollout().rollingUpdate().describe() + transfers(found);
            if (steps.isEmpty() && found.observation().approvalNeeded().isPresent()) {
                return Progressing.RESTART_NEEDS_APPROVAL.with(how + "; the rest of the rollout needs your approval");
            }
            return Progressing.ROLLING_OUT.with((steps.isEmpty() ? how : how + "; next: " + steps) + later(found));
        }
        if (found.rolloutHealth().finishing()) {
            return Progressing.ROLLING_OUT.with("all pods have the new template; " + missing(cluster, found));
        }
        if (!steps.isEmpty()) {
            return Progressing.CHANGING_TOPOLOGY.with(steps);
        }
        if (!found.isHealthy() && isForming(before)) {
            return Progressing.FORMING.with(missing(cluster, found));
        }
        return Progressing.SETTLED.with("no changes are in progress" + later(found));
    }

    private static String transfers(ClusterState found) {
        return Listing.first(found.observation().transfers().describe()).stream()
                .map(what -> "; " + what)
                .collect(Collectors.joining());
    }

    private static String later(ClusterState found) {
        return found.observation().later().stream()
                .map(step -> "; later: " + step.describe() + ", " + step.reason())
                .collect(Collectors.joining());
    }

    private static StatusCondition degraded(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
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
        if (!found.plan().problems().isEmpty() && !isForming(before)
                || found.plan().problems().stream().anyMatch(ClusterConditions::needsAPerson)) {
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
        if (stall.isPresent() && !isForming(before)) {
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
                        || isForming(before)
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

    /** With the command for each thing that a person may allow. */
    private static String withApprovals(Problem problem, RedisCluster cluster) {
        return problem.message()
                + problem.approvals().stream()
                        .map(approval -> ApprovalOffers.sentence(cluster, approval))
                        .collect(Collectors.joining());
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

    /** Returns {@code condition}, unless it claims that the spec is applied while Redis has a lower maxmemory. */
    static StatusCondition unlessLowered(StatusCondition condition, List<StatusCondition> others) {
        return others.stream()
                .filter(other ->
                        other.is(MemoryAtRisk.MAX_MEMORY_LOWERED) && condition.is(ConfigurationApplied.APPLIED))
                .map(other -> ConfigurationApplied.MAX_MEMORY_LOWERED.with(other.message()))
                .findFirst()
                .orElse(condition);
    }

    /** Returns the condition about claims that are being deleted; empty if there are none. */
    static Optional<StatusCondition> volumesDurable(RedisCluster cluster, ClusterState found) {
        return found.faults().deletedClaims().map(problem -> problem.reason().with(withApprovals(problem, cluster)));
    }

    /** Lists every shortcoming, because {@link ShardedEvents} finds unfinished slot migrations in this message. */
    private static StatusCondition topologyHealthy(ClusterState found) {
        return found.shortcomings().isEmpty()
                ? TopologyHealthy.COMPLETE.with("every Redis node has its expected role")
                : TopologyHealthy.INCOMPLETE.with(String.join("; ", found.shortcomings()));
    }

    private static StatusCondition configurationApplied(RedisCluster cluster, ClusterState found) {
        // What keeps nothing from being applied comes last, for it stays and would hide all else.
        Optional<BlockingError> remark =
                found.error().filter(error -> error.reason() == ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS);
        if (found.error().isPresent() && remark.isEmpty()) {
            return ConfigurationApplied.TYPE.because(
                    found.error().get().reason(), found.error().get().message() + held(cluster, found));
        }
        if (ClusterSpec.isPaused(cluster)) {
            return ConfigurationApplied.PAUSED.with("spec.paused is set; changes wait until it is removed");
        }
        if (found.rollout().refusal().isPresent()) {
            return ConfigurationApplied.ROLLOUT_FAILED.with(
                    rolledBack(cluster, found.rollout().refusal().get()));
        }
        Optional<StatusCondition> pods = new PodTroubles(cluster, found).condition();
        if (pods.isPresent()) {
            return pods.get().withMessage(pods.get().message() + held(cluster, found));
        }
        if (found.observation().approvalNeeded().isPresent()) {
            return ConfigurationApplied.RESTART_NEEDS_APPROVAL.with(
                    withApprovals(found.observation().approvalNeeded().get(), cluster));
        }
        if (!found.observation().deferred().isEmpty()) {
            return ConfigurationApplied.MAINTENANCE_PENDING.with(
                    "some changes are waiting for the maintenance window; see the condition MaintenancePending");
        }
        if (found.rollingOut()) {
            return ConfigurationApplied.ROLLING_OUT.with("not all pods run with the new configuration yet");
        }
        return remark.map(error -> error.reason().with(error.message()))
                .orElseGet(() ->
                        ConfigurationApplied.APPLIED.with("all pods run with the configuration of this generation"));
    }

    /** What a person may allow, to be added to what else is told; empty when nothing. */
    private static String held(RedisCluster cluster, ClusterState found) {
        return found.observation()
                .approvalNeeded()
                .map(problem -> "; " + withApprovals(problem, cluster))
                .orElse("");
    }

    private static String rolledBack(RedisCluster cluster, Refusal refusal) {
        return "rolled back: " + refusal.failure()
                + ". The Redis pods run with the previous template"
                + ApprovalOffers.sentence(cluster, refusal.retry())
                + ". Correct the spec (version, image, resources, config)";
    }

    /** What nodes that answer say of themselves, a sentence each. */
    private static List<String> limits(ClusterState found) {
        return found.limited().stream()
                .map(node -> node.pod() + " " + node.issue().orElseThrow().message())
                .toList();
    }

    private static String missing(RedisCluster cluster, ClusterState found) {
        List<String> all = new ArrayList<>(Listing.first(found.faults().unreadyNodes()));
        all.addAll(Listing.first(limits(found)));
        found.error().ifPresent(error -> all.add(LockedOut.summary(error)));
        PodTroubles pods = new PodTroubles(cluster, found);
        List<String> troubles = pods.failures();
        // Pods that only take their time to start call for nobody's leave.
        found.plan()
                .problems()
                .forEach(problem -> all.add(troubles.isEmpty() ? problem.message() : withApprovals(problem, cluster)));
        all.addAll(Listing.first(troubles));
        all.addAll(Listing.first(found.shortcomings()));
        all.addAll(Listing.first(found.observation().transfers().describe()));
        String unready = found.nodes().stream()
                .filter(node -> !found.readyPods().contains(node.pod()))
                .map(node -> node.pod())
                .collect(Listing.names());
        if (all.isEmpty() && !unready.isEmpty()) {
            all.add("not ready: " + unready);
        }
        pods.unexplained().ifPresent(all::add);
        pods.absent().ifPresent(all::add);
        return all.isEmpty() ? "changes are in progress" : String.join("; ", all);
    }
}
