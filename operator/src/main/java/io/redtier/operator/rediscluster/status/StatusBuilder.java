package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.conditions.SharedConditions.DoubtfulValues;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.BindingStatus;
import io.redtier.crds.rediscluster.EndpointsStatus;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.PlannedStep;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RecordedEpoch;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.SwitchoverRequests;
import io.redtier.operator.rediscluster.plan.Deferred;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.upgrade.EndOfSupport;
import io.redtier.operator.rediscluster.upgrade.RunningServer;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.GitOpsConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the status of a RedisCluster from its observed state. Pure. */
final class StatusBuilder {

    /**
     * Lag is reported in whole units of this many bytes: a status that follows every write would be written all the
     * time.
     */
    private static final long LAG_UNIT = 1 << 20;

    private StatusBuilder() {}

    /** Returns the status to write if every running Redis node has the directives of the spec. */
    static RedisClusterStatus assemble(
            RedisCluster cluster, ClusterState found, List<StatusCondition> more, List<String> doubts, Instant now) {
        return assemble(cluster, found, more, doubts, List.of(), now);
    }

    /**
     * The status to write.
     *
     * @param more conditions beside those that follow from the findings
     * @param doubts values in the spec that are invalid or have no effect
     * @param unconfigured names of the running pods that may lack directives of the spec
     */
    static RedisClusterStatus assemble(
            RedisCluster cluster,
            ClusterState found,
            List<StatusCondition> more,
            List<String> doubts,
            List<String> unconfigured,
            Instant now) {
        RedisClusterStatus before = Optional.ofNullable(cluster.getStatus()).orElseGet(RedisClusterStatus::new);
        Long generation = cluster.getMetadata().getGeneration();
        RedisClusterStatus status = new RedisClusterStatus();
        status.setObservedGeneration(generation);
        status.setPhase(SourceConditions.adapt(phase(cluster, found, before), cluster, found, now));
        List<StatusCondition> conditions = new ArrayList<>(ClusterConditions.of(cluster, found, before));
        conditions.replaceAll(condition -> ClusterConditions.unlessLowered(condition, more));
        conditions.replaceAll(condition -> LockedOut.adapt(condition, found));
        conditions.replaceAll(condition -> SourceConditions.adapt(condition, cluster, found, now));
        conditions.replaceAll(condition -> UnconfiguredNodes.adapt(condition, cluster, found.nodes(), unconfigured));
        conditions.replaceAll(condition -> PendingTls.adapt(condition, more));
        more.stream().filter(condition -> !PendingTls.isReport(condition)).forEach(conditions::add);
        ClusterConditions.volumesDurable(cluster, found).ifPresent(conditions::add);
        if (!doubts.isEmpty()) {
            conditions.add(DoubtfulValues.CORRECT_THE_SPEC.with(String.join("; ", doubts)));
        }
        EndOfSupport.ofCluster(
                        cluster.getSpec(),
                        found.nodes().stream()
                                .filter(NodeView::isUp)
                                .map(node -> node.data().server())
                                .toList(),
                        now)
                .ifPresent(conditions::add);
        GitOpsConditions.ofCluster(conditions).ifPresent(conditions::add);
        status.setConditions(Conditions.merge(before.getConditions(), conditions, generation, now));
        Optional<NodeView> primary = found.primary();
        status.setCurrentPrimary(primary.map(NodeView::pod).orElse(null));
        status.setLastPrimary(primary.map(NodeView::pod)
                .orElseGet(() -> ClusterPods.lastPrimary(before).orElse(null)));
        // It is compared with what the sentinels say, so it changes when they know.
        boolean known = found.plan().steps().stream().noneMatch(Monitor.class::isInstance);
        status.setLastPrimaryIp(primary.filter(node -> known).map(NodeView::ip).orElseGet(before::getLastPrimaryIp));
        status.setPrimaryEpoch(RecordedEpoch.next(cluster, found.plan()));
        status.setPlan(plan(Stream.concat(found.plan().steps().stream(), found.observation().later().stream())
                .toList()));
        if (found.observation().topology().ownership().isPresent()) {
            ShardedStatus.fill(
                    status, before, found.observation().topology().ownership().get(), found);
        } else {
            Optional<NodeView> leading =
                    found.observation().isReadOnlyCopy() ? found.plan().primary() : primary;
            RunningServer.report(leading.stream(), before, status);
            fill(status, leading, found);
        }
        status.setLastFailoverRequest(
                SwitchoverRequests.fulfilled(cluster, found, now).orElse(null));
        new ApprovalStatus(cluster, found, conditions).fill(status, now);
        status.setLastRecovery(before.getLastRecovery());
        status.setSelector(selector(cluster));
        status.setEndpoints(endpoints(cluster));
        status.setBinding(binding(cluster));
        return status;
    }

    /** Returns the present status with an Unknown phase and Ready condition; empty unless Ready was True. */
    static Optional<RedisClusterStatus> outdated(RedisCluster cluster, String why, Instant now) {
        return Optional.ofNullable(cluster.getStatus())
                .filter(before -> Ready.TYPE.isTrueIn(before.getConditions()))
                .map(before -> notReady(
                        before,
                        Phase.Unknown,
                        Ready.NOT_OBSERVED.with(
                                "the operator has not checked the Redis nodes recently, so this status may be stale: "
                                        + why),
                        now));
    }

    /** The present status, but nobody takes writes; empty if it says so already. */
    static Optional<RedisClusterStatus> unavailable(RedisCluster cluster, ClusterState found, Instant now) {
        return Optional.ofNullable(cluster.getStatus())
                .filter(before -> !found.takesWrites() && Ready.TYPE.isTrueIn(before.getConditions()))
                .filter(before -> !LockedOut.applies(found))
                .map(before -> notReady(
                        before,
                        Phase.Unavailable,
                        ClusterConditions.ready(cluster, StartGrace.withholdAll(found), before),
                        now));
    }

    private static RedisClusterStatus notReady(
            RedisClusterStatus before, Phase phase, StatusCondition ready, Instant now) {
        RedisClusterStatus status = Serialization.clone(before);
        status.setPhase(phase);
        Condition merged = Conditions.merge(before.getConditions(), List.of(ready), before.getObservedGeneration(), now)
                .get(0);
        status.setConditions(before.getConditions().stream()
                .map(condition -> condition.getType().equals(ready.type()) ? merged : condition)
                .toList());
        return status;
    }

    private static void fill(RedisClusterStatus status, Optional<NodeView> primary, ClusterState found) {
        status.setNodes(
                found.nodes().stream().map(node -> node(node, primary, found)).toList());
        List<NodeView> replicas = primary.map(p -> found.nodes().stream()
                        .filter(node -> node.replicates(p))
                        .toList())
                .orElse(List.of());
        status.setReplicas(replicas.size());
        status.setReadyReplicas((int) replicas.stream()
                .filter(node -> node.data().linkUp() && found.readyPods().contains(node.pod()))
                .count());
    }

    private static Phase phase(RedisCluster cluster, ClusterState found, RedisClusterStatus before) {
        if (ClusterSpec.isPaused(cluster)) {
            return Phase.Paused;
        }
        boolean forming = ClusterConditions.isForming(before);
        if (found.whyWritesFail().isPresent() && (found.isHealthy() || found.serves() && !forming)) {
            return Phase.Unavailable;
        }
        if (found.isHealthy() && found.faults().deletedClaims().isPresent()
                || found.serves() && !forming && found.rolloutHealth().stall().isPresent()) {
            return Phase.Degraded;
        }
        if (found.isHealthy()) {
            return found.rollingOut() ? Phase.Progressing : Phase.Ready;
        }
        if (!forming && LockedOut.applies(found)) {
            return Phase.Degraded;
        }
        if (!found.serves()) {
            return !forming ? Phase.Unavailable : found.primary().isPresent() ? Phase.Progressing : Phase.Pending;
        }
        boolean resizing = found.observation().health().resizing()
                && found.plan().problems().isEmpty()
                && !new PodTroubles(cluster, found).hasLostPods();
        boolean rolling =
                found.rolloutHealth().planned() && found.faults().unreadyNodes().isEmpty();
        boolean onlySteps = found.withoutSteps().isHealthy()
                && found.faults().deletedClaims().isEmpty();
        return forming || resizing || rolling || onlySteps ? Phase.Progressing : Phase.Degraded;
    }

    private static List<PlannedStep> plan(List<Step> steps) {
        return steps.stream()
                .map(step -> {
                    PlannedStep planned = new PlannedStep();
                    planned.setStep(step.describe());
                    planned.setReason(step.reason());
                    planned.setDeferred(step instanceof Deferred ? true : null);
                    return planned;
                })
                .toList();
    }

    /** @param primary whom the node replicates, or the node itself */
    static NodeStatus node(NodeView node, Optional<NodeView> primary, ClusterState found) {
        NodeStatus status = new NodeStatus();
        status.setPod(node.pod());
        status.setIp(node.ip().isEmpty() ? null : node.ip());
        status.setReady(found.readyPods().contains(node.pod()));
        status.setRole(role(node));
        if (node.isUp()) {
            status.setVersion(node.data().version());
        }
        primary.filter(p -> p == node || node.replicates(p))
                .filter(p -> node.data().role() != NodeView.Role.REPLICA
                        || node.data().linkUp())
                .ifPresent(p -> status.setLagBytes(
                        Math.max(0, p.data().offset() - node.data().offset()) / LAG_UNIT * LAG_UNIT));
        return status;
    }

    private static NodeRole role(NodeView node) {
        if (!node.isUp()) {
            return NodeRole.Unknown;
        }
        return switch (node.data().role()) {
            case PRIMARY -> NodeRole.Primary;
            case REPLICA -> NodeRole.Replica;
            case PARKED -> NodeRole.Unknown;
        };
    }

    private static String selector(RedisCluster cluster) {
        String name = cluster.getMetadata().getName();
        Map<String, String> labels = ClusterSpec.isSharded(cluster)
                ? Labels.shardSelector(name, Labels.REPLICA, ShardedStatus.SAMPLE)
                : Labels.roleSelector(name, Labels.REPLICA);
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    private static EndpointsStatus endpoints(RedisCluster cluster) {
        EndpointsStatus endpoints = new EndpointsStatus();
        String main = ClusterNames.host(cluster, ClusterNames.primary(cluster)) + ":" + RedisPorts.REDIS;
        if (ClusterSpec.isSharded(cluster)) {
            endpoints.setCluster(main);
            return endpoints;
        }
        endpoints.setPrimary(main);
        endpoints.setRead(ClusterNames.host(cluster, ClusterNames.readService(cluster)) + ":" + RedisPorts.REDIS);
        // Policies move their workloads to the sentinels when this endpoint appears.
        if (ClusterSpec.hasSentinels(cluster) && !ClusterSpec.isBecomingSentinel(cluster)) {
            endpoints.setSentinel(
                    ClusterNames.host(cluster, ClusterNames.sentinel(cluster)) + ":" + RedisPorts.SENTINEL);
        }
        return endpoints;
    }

    private static BindingStatus binding(RedisCluster cluster) {
        BindingStatus binding = new BindingStatus();
        binding.setName(ClusterNames.bindingSecret(cluster));
        return binding;
    }
}
