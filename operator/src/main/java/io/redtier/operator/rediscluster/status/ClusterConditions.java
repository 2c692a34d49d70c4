package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.rediscluster.status.ConditionMessages.missing;
import static io.redtier.operator.rediscluster.status.ConditionMessages.transfers;
import static io.redtier.operator.rediscluster.status.ConditionMessages.withApprovals;

import io.redtier.crds.conditions.FeatureConditions.MemoryAtRisk;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Progressing;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.RedisClusterConditions.TopologyHealthy;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Formation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.TemplateRollback.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the five conditions of a RedisCluster from its observed state. Pure. */
public final class ClusterConditions {

    private ClusterConditions() {}

    public static List<StatusCondition> of(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        return List.of(
                ready(cluster, found, before),
                progressing(cluster, found, before),
                DegradedCondition.degraded(cluster, found, before),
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

    private static String later(ClusterState found) {
        return found.observation().later().stream()
                .map(step -> "; later: " + step.describe() + ", " + step.reason())
                .collect(Collectors.joining());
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
}
