package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.status.StatusCondition.isFalse;
import static io.redtier.operator.status.StatusCondition.isTrue;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.VolumeReplacement;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import io.redtier.operator.rediscluster.rollout.TemplateRollback.Refusal;
import io.redtier.operator.rediscluster.sizing.MemoryCondition;
import io.redtier.operator.rediscluster.storage.VolumeClasses;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.StatusCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the five conditions of a RedisCluster from its observed state. Pure. */
public final class ClusterConditions {

    public static final String READY = "Ready";
    public static final String PROGRESSING = "Progressing";
    public static final String DEGRADED = "Degraded";
    static final String TOPOLOGY_HEALTHY = "TopologyHealthy";
    public static final String CONFIGURATION_APPLIED = "ConfigurationApplied";

    static final String ROLLOUT_FAILED = "RolloutFailed";
    static final String PODS_FAILING = "PodsFailing";

    private static final String FORMING = "Forming";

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
        return Conditions.find(before.getConditions(), READY)
                .map(ready -> FORMING.equals(ready.getReason()))
                .orElse(true);
    }

    static StatusCondition ready(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        Optional<BlockingError> failing = found.whyWritesFail();
        if (failing.isPresent() && (found.isHealthy() || found.serves() && !isForming(before))) {
            return isFalse(READY, failing.get().reason(), failing.get().message());
        }
        if (found.isHealthy()) {
            return isTrue(READY, "Serving", found.whoServes() + ", all nodes are serving");
        }
        if (isForming(before)) {
            return isFalse(READY, FORMING, "the cluster is being formed: " + missing(cluster, found));
        }
        return found.serves()
                ? isTrue(READY, "Serving", found.whoServes() + "; " + missing(cluster, found))
                : ClusterSpec.isSharded(cluster)
                        ? isFalse(
                                READY,
                                "SlotsUnserved",
                                "some slots have no serving primary: " + missing(cluster, found))
                        : isFalse(READY, "NoPrimary", "no node accepts writes: " + missing(cluster, found));
    }

    private static StatusCondition progressing(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (ClusterSpec.isPaused(cluster)) {
            return isFalse(
                    PROGRESSING, "Paused", "spec.paused is set: the operator makes no changes until it is removed");
        }
        String steps = found.plan().steps().stream().map(Step::describe).collect(Collectors.joining(", "));
        if (found.rollingOut()) {
            String how = found.rollout().rollingUpdate().describe();
            if (steps.isEmpty() && found.observation().approvalNeeded().isPresent()) {
                return isFalse(PROGRESSING, SoleCopies.REASON, how + "; the rest of the rollout needs your approval");
            }
            return isTrue(PROGRESSING, "RollingOut", (steps.isEmpty() ? how : how + "; next: " + steps) + later(found));
        }
        if (!steps.isEmpty()) {
            return isTrue(PROGRESSING, "ChangingTopology", steps);
        }
        if (!found.isHealthy() && isForming(before)) {
            return isTrue(PROGRESSING, FORMING, missing(cluster, found));
        }
        return isFalse(PROGRESSING, "Settled", "no changes are in progress" + later(found));
    }

    private static String later(ClusterState found) {
        return found.observation().later().stream()
                .map(step -> "; later: " + step.describe() + ", " + step.reason())
                .collect(Collectors.joining());
    }

    private static StatusCondition degraded(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (found.failure().isPresent()) {
            return isTrue(DEGRADED, "StepFailed", found.failure().get());
        }
        if (!found.plan().problems().isEmpty() && !isForming(before)
                || found.plan().problems().stream().anyMatch(ClusterConditions::needsAPerson)) {
            Problem first = found.plan().problems().get(0);
            return isTrue(
                    DEGRADED,
                    first.reason(),
                    Stream.concat(
                                    found.faults().unreadyNodes().stream(),
                                    found.plan().problems().stream().map(problem -> withApprovals(problem, cluster)))
                            .collect(Collectors.joining("; ")));
        }
        if (!found.limited().isEmpty()) {
            return isTrue(
                    DEGRADED, found.limited().get(0).issue().orElseThrow().reason(), String.join("; ", limits(found)));
        }
        Optional<StatusCondition> volumes = volumesDurable(cluster, found);
        if (volumes.isPresent()
                && (found.shortcomings().isEmpty() || volumes.get().reason().equals(VolumeReplacement.LAST_COPY))) {
            return isTrue(DEGRADED, volumes.get().reason(), volumes.get().message());
        }
        if (found.observation().resizing()) {
            return ClusterSpec.isSharded(cluster)
                    ? isFalse(DEGRADED, "Resharding", "shards are being added or removed; every slot has its replicas")
                    : isFalse(DEGRADED, "ScalingIn", String.join("; ", found.shortcomings()));
        }
        boolean isPlanned = found.rollingOut()
                && found.faults().unreadyNodes().isEmpty()
                && found.rollout().rollingUpdate().troubles().isEmpty()
                && found.observation().quorum().problem().isEmpty();
        return found.isHealthy() || isForming(before) || isPlanned
                ? isFalse(DEGRADED, "AsExpected", "no redundancy has been lost unexpectedly")
                : isTrue(DEGRADED, "RedundancyLost", missing(cluster, found));
    }

    /** With the command for each thing that a person may allow. */
    private static String withApprovals(Problem problem, RedisCluster cluster) {
        return problem.message()
                + problem.approvals().stream()
                        .map(approval -> ". To " + approval.what() + ": " + approval(cluster, approval.id()))
                        .collect(Collectors.joining());
    }

    private static String approval(RedisCluster cluster, String id) {
        return "kubectl annotate rdc " + cluster.getMetadata().getName() + " -n "
                + cluster.getMetadata().getNamespace() + " --overwrite " + ClusterSpec.APPROVE + "=" + id;
    }

    /** Whether waiting can't help. */
    static boolean needsAPerson(Problem problem) {
        return Set.of("AmbiguousPrimary", "SentinelsDisagree", "DataAtRisk", "TwoHistories", "DuplicateNodeId")
                .contains(problem.reason());
    }

    /** Returns {@code condition}, unless it claims that the spec is applied while Redis has a lower maxmemory. */
    static StatusCondition unlessLowered(StatusCondition condition, List<StatusCondition> others) {
        return others.stream()
                .filter(other -> other.reason().equals(MemoryCondition.LOWERED))
                .filter(other -> condition.type().equals(CONFIGURATION_APPLIED)
                        && condition.truth() == StatusCondition.Truth.TRUE)
                .map(other -> isFalse(CONFIGURATION_APPLIED, other.reason(), other.message()))
                .findFirst()
                .orElse(condition);
    }

    /** Returns the condition about claims that are being deleted; empty if there are none. */
    static Optional<StatusCondition> volumesDurable(RedisCluster cluster, ClusterState found) {
        return found.faults()
                .deletedClaims()
                .map(problem ->
                        isFalse(VolumeReplacement.CONDITION, problem.reason(), withApprovals(problem, cluster)));
    }

    private static StatusCondition topologyHealthy(ClusterState found) {
        return found.shortcomings().isEmpty()
                ? isTrue(TOPOLOGY_HEALTHY, "Complete", "every Redis node has its expected role")
                : isFalse(TOPOLOGY_HEALTHY, "Incomplete", String.join("; ", found.shortcomings()));
    }

    private static StatusCondition configurationApplied(RedisCluster cluster, ClusterState found) {
        // What keeps nothing from being applied comes last, for it stays and would hide all else.
        Optional<BlockingError> remark =
                found.error().filter(error -> error.reason().equals(VolumeClasses.OTHER_CLASS));
        if (found.error().isPresent() && remark.isEmpty()) {
            return isFalse(
                    CONFIGURATION_APPLIED,
                    found.error().get().reason(),
                    found.error().get().message() + held(cluster, found));
        }
        if (ClusterSpec.isPaused(cluster)) {
            return isFalse(CONFIGURATION_APPLIED, "Paused", "spec.paused is set; changes wait until it is removed");
        }
        if (found.rollout().refusal().isPresent()) {
            return isFalse(
                    CONFIGURATION_APPLIED,
                    ROLLOUT_FAILED,
                    rolledBack(cluster, found.rollout().refusal().get()));
        }
        List<String> troubles = found.rollout().rollingUpdate().troubles();
        if (!troubles.isEmpty()) {
            return isFalse(
                    CONFIGURATION_APPLIED,
                    PODS_FAILING,
                    String.join("; ", troubles)
                            + ". Correct the spec (version, image, resources, config) or the objects that it"
                            + " references; for details, run: kubectl describe pods -l " + Labels.CLUSTER + "="
                            + cluster.getMetadata().getName() + " -n "
                            + cluster.getMetadata().getNamespace()
                            + held(cluster, found));
        }
        Optional<String> absent = absent(cluster, found);
        if (absent.isPresent()) {
            return isFalse(CONFIGURATION_APPLIED, "PodsMissing", absent.get() + held(cluster, found));
        }
        if (found.observation().approvalNeeded().isPresent()) {
            return isFalse(
                    CONFIGURATION_APPLIED,
                    SoleCopies.REASON,
                    withApprovals(found.observation().approvalNeeded().get(), cluster));
        }
        if (!found.observation().deferred().isEmpty()) {
            return isFalse(
                    CONFIGURATION_APPLIED,
                    MaintenanceStep.CONDITION,
                    "some changes are waiting for the maintenance window; see the condition "
                            + MaintenanceStep.CONDITION);
        }
        if (found.rollingOut()) {
            return isFalse(CONFIGURATION_APPLIED, "RollingOut", "not all pods run with the new configuration yet");
        }
        return remark.map(error -> isFalse(CONFIGURATION_APPLIED, error.reason(), error.message()))
                .orElseGet(() -> isTrue(
                        CONFIGURATION_APPLIED, "Applied", "all pods run with the configuration of this generation"));
    }

    /** What a person may allow, to be added to what else is told; empty when nothing. */
    private static String held(RedisCluster cluster, ClusterState found) {
        return found.observation()
                .approvalNeeded()
                .map(problem -> "; " + withApprovals(problem, cluster))
                .orElse("");
    }

    private static String rolledBack(RedisCluster cluster, Refusal refusal) {
        // Of a long message only the beginning and the last sentence are in the condition.
        return "rolled back: " + refusal.failure()
                + ". The Redis pods run with the previous template. To retry the same change: "
                + approval(cluster, refusal.id()) + ". Correct the spec (version, image, resources, config)";
    }

    /** Pods that the StatefulSet has not created: only its Events name a quota or a missing PriorityClass. */
    private static Optional<String> absent(RedisCluster cluster, ClusterState found) {
        String pods = found.nodes().stream()
                .filter(node -> node.uid().isEmpty())
                .map(NodeView::pod)
                .collect(Collectors.joining(", "));
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of("pods not created yet: " + pods + "; if this persists, run: kubectl describe statefulset "
                        + ClusterNames.primary(cluster) + " -n "
                        + cluster.getMetadata().getNamespace());
    }

    /** What nodes that answer say of themselves, a sentence each. */
    private static List<String> limits(ClusterState found) {
        return found.limited().stream()
                .map(node -> node.pod() + " " + node.issue().orElseThrow().message())
                .toList();
    }

    private static String missing(RedisCluster cluster, ClusterState found) {
        List<String> all = new ArrayList<>(found.faults().unreadyNodes());
        all.addAll(limits(found));
        found.error().ifPresent(error -> all.add(error.message()));
        List<String> troubles = found.rollout().rollingUpdate().troubles();
        // Pods that only take their time to start call for nobody's leave.
        found.plan()
                .problems()
                .forEach(problem -> all.add(troubles.isEmpty() ? problem.message() : withApprovals(problem, cluster)));
        all.addAll(troubles);
        all.addAll(found.shortcomings());
        absent(cluster, found).ifPresent(all::add);
        String unready = found.nodes().stream()
                .filter(node -> !found.readyPods().contains(node.pod()))
                .map(node -> node.pod())
                .collect(Collectors.joining(", "));
        if (all.isEmpty() && !unready.isEmpty()) {
            all.add("not ready: " + unready);
        }
        return all.isEmpty() ? "changes are in progress" : String.join("; ", all);
    }
}
