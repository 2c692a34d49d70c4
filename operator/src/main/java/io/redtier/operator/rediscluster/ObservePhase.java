package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ResolvePhase.Resolved;
import io.redtier.operator.rediscluster.demotion.FormerPrimaries;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.execution.SentinelEventSource;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RecordedEpoch;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.NodeAnswers;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.status.DiscardReport;
import io.redtier.operator.rediscluster.status.StatusReport;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** The second phase: queries the Redis nodes, and reacts to a new primary before anything that may take long. Thread-safe. */
@Singleton
final class ObservePhase {
    private final ObservationStep observation;
    private final PlanExecution execution;
    private final StatusReport report;
    private final DiscardReport discards;
    private final FormerPrimaries formerPrimaries;
    private final SentinelEventSource sentinels;
    /** Whether this process has observed the Redis nodes as the leader. */
    private final Slot<Boolean> hasObserved;

    ObservePhase(
            ObservationStep observation,
            PlanExecution execution,
            StatusReport report,
            DiscardReport discards,
            FormerPrimaries formerPrimaries,
            SentinelEventSource sentinels,
            ClusterMemory memory) {
        this.observation = observation;
        this.execution = execution;
        this.report = report;
        this.discards = discards;
        this.formerPrimaries = formerPrimaries;
        this.sentinels = sentinels;
        this.hasObserved = memory.slot();
    }

    /** @param recent the replies to a short check, which come with a plan for the spec as the user wrote it */
    Observed run(Reconciliation pass, Resolved resolved, Optional<NodeAnswers> recent) {
        Observed observed = observation.observe(
                pass.cluster,
                resolved.spec().window(),
                recent.filter(any -> pass.cluster
                        .getSpec()
                        .equals(pass.context.getPrimaryResource().getSpec())),
                pass.context);
        hasObserved.put(pass.cluster.getMetadata().getUid(), true);
        return observed;
    }

    /** Moves the Services and the clients to the primary, and returns the steps of the plan that this has executed. */
    List<Step> followPrimary(Reconciliation pass, Observed observed) {
        RedisCluster cluster = pass.cluster;
        ClusterObservation nodes = observed.nodes();
        List<Step> relabeled = RecordedEpoch.lacksElection(cluster, nodes.plan())
                ? List.of()
                : execution.executeUrgent(nodes.plan(), cluster.getMetadata().getNamespace(), observed.credentials());
        reportOutage(pass, observed);
        if (ClusterSpec.hasSentinels(cluster)) {
            formerPrimaries
                    .disconnectClients(
                            pass.context.getSecondaryResources(Pod.class), nodes.nodes(), observed.credentials())
                    .ifPresent(pass::repeatWithin);
        }
        return relabeled;
    }

    /** Reports an outage and lost data without waiting for the end of the reconciliation. */
    void reportOutage(Reconciliation pass, Observed observed) {
        RedisCluster cluster = pass.cluster;
        ClusterObservation nodes = observed.nodes();
        report.reportOutage(
                cluster,
                ClusterState.of(observed.error(), Rollout.of(cluster, pass.context), nodes, observed.pods()),
                pass.context);
        discards.update(cluster, nodes.nodes());
        discards.updateShards(cluster, nodes);
        if (nodes.plan().approved()) {
            discards.recordApproval(cluster);
        }
    }

    /** Keeps the sentinels' events from moving the Services. */
    void stopFollowing(RedisCluster cluster) {
        sentinels.stopFollowing(cluster);
    }

    void warmUp(RedisCluster cluster, Context<RedisCluster> context) {
        observation.warmUp(cluster, context);
    }

    void reportUnobserved(RedisCluster cluster, Context<RedisCluster> context) {
        if (!hasObserved.getOrDefault(cluster.getMetadata().getUid(), false)) {
            report.reportOutdated(
                    cluster, "a new operator leader was elected and has not reconciled this RedisCluster yet", context);
        }
    }
}
