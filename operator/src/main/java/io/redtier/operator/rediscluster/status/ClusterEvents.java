package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.rediscluster.AutoscalingStatus;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.acl.PasswordConsent;
import io.redtier.operator.admission.PodAdmission;
import io.redtier.operator.backup.BackupSchedule;
import io.redtier.operator.backup.RestoreReconciler;
import io.redtier.operator.rediscluster.effectivespec.AutoscalingStep;
import io.redtier.operator.rediscluster.effectivespec.MaintenanceStep;
import io.redtier.operator.rediscluster.effectivespec.MinorUpgradeStep;
import io.redtier.operator.rediscluster.execution.LiveConfigSync.SetConfig;
import io.redtier.operator.rediscluster.exporter.ExporterCondition;
import io.redtier.operator.rediscluster.externalaccess.ExternalAccessCondition;
import io.redtier.operator.rediscluster.model.BindingRights;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.observation.BlockingErrors;
import io.redtier.operator.rediscluster.observation.VolumeReplacement;
import io.redtier.operator.rediscluster.placement.NodeSpread;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.plan.WriteRejection;
import io.redtier.operator.rediscluster.resources.NetworkIsolation;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import io.redtier.operator.rediscluster.sharding.Resharding;
import io.redtier.operator.rediscluster.sharding.ShardStep;
import io.redtier.operator.rediscluster.sizing.MemoryCondition;
import io.redtier.operator.rediscluster.storage.VolumeExpansion;
import io.redtier.operator.rediscluster.tls.CertificateCondition;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.users.UserReport;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.DoubtfulValues;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.usage.Budgets;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the Events of a RedisCluster: what changed between two observations, and what was done. */
@ApplicationScoped
public class ClusterEvents {

    /** What the reason "Refused" of a condition is called where the condition's type does not stand beside it. */
    private static final Map<String, String> REFUSED = Map.of(
            ClusterConditions.CONFIGURATION_APPLIED, "ConfigurationRefused", UserReport.USERS_APPLIED, "UserRefused");

    private final EventRecorder recorder;

    public ClusterEvents(EventRecorder recorder) {
        this.recorder = recorder;
    }

    /** One Event to write. Immutable. */
    record NewEvent(boolean warning, String reason, String message) {}

    /** Writes the Events of a change from the present status of {@code cluster} to {@code now}. */
    void record(RedisCluster cluster, RedisClusterStatus now, List<Step> done) {
        for (NewEvent event : between(cluster.getStatus(), now, done)) {
            if (event.warning()) {
                recorder.warning(cluster, event.reason(), event.message());
            } else if (event.reason().equals("PrimaryChanged")) {
                recorder.transition(cluster, event.reason(), event.message());
            } else {
                recorder.normal(cluster, event.reason(), event.message());
            }
        }
    }

    /** The Events to write. Pure. */
    static List<NewEvent> between(RedisClusterStatus status, RedisClusterStatus now, List<Step> done) {
        RedisClusterStatus before = Optional.ofNullable(status).orElseGet(RedisClusterStatus::new);
        List<NewEvent> all = new ArrayList<>();
        for (Step step : done) {
            if (step instanceof Promote) {
                all.add(normal("PrimaryElected", step.describe() + ": " + step.reason()));
            } else if (step instanceof Monitor) {
                all.add(normal("SentinelConfigured", step.describe() + ": " + step.reason()));
            } else if (step instanceof Reset) {
                all.add(normal("SentinelReset", step.describe() + ": " + step.reason()));
            } else if (step instanceof Lower) {
                all.add(normal("FailoverStarted", step.describe() + ": " + step.reason()));
            } else if (step instanceof Restart) {
                all.add(normal("PodRestarted", step.describe() + ": " + step.reason()));
            } else if (step instanceof Switchover) {
                all.add(normal("PlannedFailover", step.describe() + ": " + step.reason()));
            } else if (step instanceof ShardStep shardStep) {
                ShardedEvents.of(shardStep).ifPresent(all::add);
            }
        }
        all.addAll(directives(done));
        all.addAll(SourceEvents.between(before, now));
        if (now.getSlotsAssigned() == null) {
            primary(before, now, all);
        } else {
            all.addAll(ShardedEvents.between(before, now));
        }
        replicas(before, now, all);
        condition(
                before,
                now,
                ClusterConditions.CONFIGURATION_APPLIED,
                List.of(
                        "Refused",
                        "SecretMissing",
                        "PasswordRefused",
                        Certificates.REFUSED,
                        PasswordConsent.MISSING,
                        BlockingErrors.APPLY_REFUSED,
                        BlockingErrors.NAME_TAKEN,
                        ClusterConditions.ROLLOUT_FAILED,
                        ClusterConditions.PODS_FAILING,
                        PodAdmission.REJECTED,
                        SoleCopies.REASON,
                        VolumeExpansion.REFUSED),
                all);
        condition(
                before,
                now,
                VolumeReplacement.CONDITION,
                List.of(VolumeReplacement.LAST_COPY, VolumeReplacement.REPLACING),
                all);
        condition(before, now, DoubtfulValues.TYPE, List.of(DoubtfulValues.REASON), all);
        condition(
                before,
                now,
                UserReport.USERS_APPLIED,
                List.of("Refused", "SecretMissing", "PasswordRefused", PasswordConsent.MISSING),
                all);
        condition(before, now, PasswordConsent.TYPE, List.of(PasswordConsent.MISSING), all);
        condition(before, now, NetworkIsolation.TYPE, List.of(NetworkIsolation.OPEN), all);
        condition(before, now, CertificateCondition.TYPE, List.of(CertificateCondition.EXPIRING), all);
        condition(
                before,
                now,
                ExporterCondition.TYPE,
                List.of(ExporterCondition.FAILING, ExporterCondition.UNMONITORED, PodAdmission.REJECTED),
                all);
        condition(before, now, ExternalAccessCondition.TYPE, List.of(PodAdmission.REJECTED), all);
        condition(before, now, MemoryCondition.TYPE, MemoryCondition.REASONS, all);
        condition(before, now, Budgets.EXCEEDED, List.of(Budgets.REASON), all);
        condition(before, now, BackupSchedule.CONDITION, BackupSchedule.PROBLEMS, all);
        condition(before, now, RestoreReconciler.TYPE, RestoreReconciler.PROBLEMS, all);
        condition(before, now, NodeSpread.TYPE, List.of(NodeSpread.ONE_NODE, NodeSpread.MAJORITY), all);
        condition(before, now, BindingRights.TYPE, List.of(BindingRights.UNRESTRICTED), all);
        condition(before, now, MaintenanceStep.CONDITION, List.of(MaintenanceStep.INVALID), all);
        condition(before, now, AutoscalingStep.CONDITION, List.of(AutoscalingStep.CONFLICT), all);
        scaled(before, now, all);
        condition(
                before,
                now,
                MinorUpgradeStep.CONDITION,
                List.of(MinorUpgradeStep.TAKEN_BACK, MinorUpgradeStep.CATALOGUE_INVALID),
                all);
        newReason(before, now, MaintenanceStep.CONDITION, List.of(MaintenanceStep.WAITING))
                .ifPresent(waits -> all.add(normal(MaintenanceStep.CONDITION, waits.getMessage())));
        condition(
                before,
                now,
                ClusterConditions.DEGRADED,
                List.of(
                        "AmbiguousPrimary",
                        "DataAtRisk",
                        "SentinelsDisagree",
                        "StepFailed",
                        "WaitingForNodes",
                        "WaitingForFailover",
                        "TwoHistories",
                        "DuplicateNodeId",
                        "ForeignNode",
                        Resharding.REFUSED,
                        Resharding.BLOCKED,
                        "MaxClientsReached",
                        "DiskWritesFailing",
                        "MemoryFull",
                        WriteRejection.TOO_FEW_REPLICAS,
                        "RedundancyLost"),
                all);
        return all;
    }

    /** One for all nodes that were given the same. */
    private static List<NewEvent> directives(List<Step> done) {
        Map<String, String> pods = new TreeMap<>();
        for (Step step : done) {
            if (step instanceof SetConfig set) {
                pods.merge(
                        String.join(", ", set.directives().keySet()) + ": " + set.reason(),
                        set.node().pod(),
                        (some, one) -> some + ", " + one);
            }
        }
        return pods.entrySet().stream()
                .map(entry -> normal("ConfigurationSet", "on " + entry.getValue() + ": " + entry.getKey()))
                .toList();
    }

    private static void primary(RedisClusterStatus before, RedisClusterStatus now, List<NewEvent> all) {
        String was = ClusterPods.lastPrimary(before).orElse(null);
        String is = now.getCurrentPrimary();
        if (is != null && was == null) {
            all.add(normal("FormedCluster", is + " is the first primary"));
        } else if (is != null && !is.equals(was)) {
            all.add(normal("PrimaryChanged", "the primary changed from " + was + " to " + is));
        }
        if (now.getPhase() == Phase.Ready && before.getPhase() != Phase.Ready) {
            all.add(normal("Ready", is + " accepts writes, " + now.getReadyReplicas() + " replicas are in sync"));
        }
    }

    private static void scaled(RedisClusterStatus before, RedisClusterStatus now, List<NewEvent> all) {
        AutoscalingStatus was = Optional.ofNullable(before.getAutoscaling()).orElseGet(AutoscalingStatus::new);
        AutoscalingStatus is = Optional.ofNullable(now.getAutoscaling()).orElseGet(AutoscalingStatus::new);
        boolean out = !Objects.equals(was.getScaledOutAt(), is.getScaledOutAt());
        if (out || !Objects.equals(was.getScaledInAt(), is.getScaledInAt())) {
            Conditions.find(now.getConditions(), AutoscalingStep.CONDITION)
                    .ifPresent(why -> all.add(normal(out ? "ScaledOut" : "ScaledIn", why.getMessage())));
        }
    }

    private static void replicas(RedisClusterStatus before, RedisClusterStatus now, List<NewEvent> all) {
        Map<String, NodeStatus> old = before.getNodes() == null
                ? Map.of()
                : before.getNodes().stream().collect(Collectors.toMap(NodeStatus::getPod, Function.identity()));
        for (NodeStatus node : now.getNodes()) {
            boolean wasInSync = Optional.ofNullable(old.get(node.getPod()))
                    .filter(ClusterEvents::isReplicaInSync)
                    .isPresent();
            if (isReplicaInSync(node) && !wasInSync) {
                all.add(normal("ReplicaAttached", node.getPod() + " is in sync with " + primaryOf(node, now)));
            }
        }
    }

    private static String primaryOf(NodeStatus node, RedisClusterStatus now) {
        if (now.getSource() != null && now.getSource().getPhase() != SourcePhase.Promoted) {
            return "the source";
        }
        return node.getShard() == null ? now.getCurrentPrimary() : "the primary of shard " + node.getShard();
    }

    private static boolean isReplicaInSync(NodeStatus node) {
        return node.getRole() == NodeRole.Replica && node.getLagBytes() != null;
    }

    private static void condition(
            RedisClusterStatus before, RedisClusterStatus now, String type, List<String> reasons, List<NewEvent> all) {
        newReason(before, now, type, reasons)
                .ifPresent(condition -> all.add(new NewEvent(
                        true,
                        condition.getReason().equals("Refused") ? REFUSED.get(type) : condition.getReason(),
                        condition.getMessage())));
    }

    /** The condition, if it has one of these reasons and had another one before. */
    private static Optional<Condition> newReason(
            RedisClusterStatus before, RedisClusterStatus now, String type, List<String> reasons) {
        return Conditions.find(now.getConditions(), type)
                .filter(condition -> reasons.contains(condition.getReason()))
                .filter(condition -> Conditions.find(before.getConditions(), type)
                        .filter(earlier -> condition.getReason().equals(earlier.getReason()))
                        .isEmpty());
    }

    static NewEvent normal(String reason, String message) {
        return new NewEvent(false, reason, message);
    }
}
