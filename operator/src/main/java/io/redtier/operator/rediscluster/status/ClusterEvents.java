package io.redtier.operator.rediscluster.status;

import static java.util.Map.entry;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.EventReason;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.FeatureConditions.AutoscalingActive;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.AutoscalingStatus;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.rediscluster.execution.LiveConfigSync.SetConfig;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.PartitionStep;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.KeptKeys;
import io.redtier.operator.rediscluster.sharding.ShardStep;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.EventRecorder;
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

    /** The steps that cause an Event. Replicas and slot migrations cause one when they show in the status. */
    private static final Map<Class<? extends Step>, EventReason> STEPS = Map.ofEntries(
            entry(Promote.class, ClusterEvent.PRIMARY_ELECTED),
            entry(ShardStep.Takeover.class, ClusterEvent.PRIMARY_ELECTED),
            entry(PartitionStep.Confirm.class, ClusterEvent.PRIMARY_CONFIRMED),
            entry(Monitor.class, ClusterEvent.SENTINEL_CONFIGURED),
            entry(Reset.class, ClusterEvent.SENTINEL_RESET),
            entry(Lower.class, ClusterEvent.FAILOVER_STARTED),
            entry(ShardStep.Handover.class, ClusterEvent.FAILOVER_STARTED),
            entry(ShardStep.Election.class, ClusterEvent.FAILOVER_STARTED),
            entry(Restart.class, ClusterEvent.POD_RESTARTED),
            entry(ShardStep.ReplacePod.class, ClusterEvent.POD_RESTARTED),
            entry(Switchover.class, ClusterEvent.PLANNED_FAILOVER),
            entry(ShardStep.Meet.class, ClusterEvent.NODE_INTRODUCED),
            entry(ShardStep.MeetAll.class, ClusterEvent.NODE_INTRODUCED),
            entry(ShardStep.AddSlots.class, ClusterEvent.SLOTS_ASSIGNED),
            entry(ShardStep.Forget.class, ClusterEvent.NODE_FORGOTTEN),
            entry(ShardStep.Erase.class, ClusterEvent.NODE_ERASED),
            entry(ShardStep.Release.class, ClusterEvent.REPLICA_RELEASED),
            entry(KeptKeys.class, ClusterEvent.KEY_CONFLICT),
            entry(ShardStep.Settle.class, ClusterEvent.SLOTS_SETTLED));

    private final EventRecorder recorder;

    public ClusterEvents(EventRecorder recorder) {
        this.recorder = recorder;
    }

    /** One Event to write. Immutable. */
    record NewEvent(EventReason reason, String message) {}

    /** Writes the Events of a change from the present status of {@code cluster} to {@code now}. */
    void record(RedisCluster cluster, RedisClusterStatus now, List<Step> done) {
        for (NewEvent event : between(cluster.getStatus(), now, done)) {
            if (event.reason().equals(ClusterEvent.PRIMARY_CHANGED)) {
                recorder.transition(cluster, event.reason(), event.message());
            } else {
                recorder.record(cluster, event.reason(), event.message());
            }
        }
    }

    /** The Events to write. Pure. */
    static List<NewEvent> between(RedisClusterStatus status, RedisClusterStatus now, List<Step> done) {
        RedisClusterStatus before = Optional.ofNullable(status).orElseGet(RedisClusterStatus::new);
        List<NewEvent> all = new ArrayList<>();
        for (Step step : done) {
            Optional.ofNullable(STEPS.get(step.getClass()))
                    .ifPresent(reason -> all.add(new NewEvent(reason, step.describe() + ": " + step.reason())));
        }
        all.addAll(directives(done));

        if (now.getSlotsAssigned() == null) {
            primary(before, now, all);
        } else {
            all.addAll(ShardedEvents.between(before, now));
        }
        replicas(before, now, all);
        scaled(before, now, all);
        for (Condition condition : Conditions.withNewReason(before.getConditions(), now.getConditions())) {
            ConditionCatalog.REDIS_CLUSTER
                    .reason(condition.getType(), condition.getReason())
                    // Ready only repeats the problem of another condition.
                    .filter(reason -> !condition.getType().equals(Ready.TYPE.name()))
                    .flatMap(Reason::event)
                    .ifPresent(reason -> all.add(new NewEvent(reason, condition.getMessage())));
        }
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
                .map(entry ->
                        new NewEvent(ClusterEvent.CONFIGURATION_SET, "on " + entry.getValue() + ": " + entry.getKey()))
                .toList();
    }

    private static void primary(RedisClusterStatus before, RedisClusterStatus now, List<NewEvent> all) {
        String was = ClusterPods.lastPrimary(before).orElse(null);
        String is = now.getCurrentPrimary();
        if (is != null && was == null) {
            all.add(new NewEvent(ClusterEvent.FORMED_CLUSTER, is + " is the first primary"));
        } else if (is != null && !is.equals(was)) {
            all.add(new NewEvent(ClusterEvent.PRIMARY_CHANGED, "the primary changed from " + was + " to " + is));
        }
        if (now.getPhase() == Phase.Ready && before.getPhase() != Phase.Ready) {
            all.add(new NewEvent(
                    ClusterEvent.READY, is + " accepts writes, " + now.getReadyReplicas() + " replicas are in sync"));
        }
    }

    private static void scaled(RedisClusterStatus before, RedisClusterStatus now, List<NewEvent> all) {
        AutoscalingStatus was = Optional.ofNullable(before.getAutoscaling()).orElseGet(AutoscalingStatus::new);
        AutoscalingStatus is = Optional.ofNullable(now.getAutoscaling()).orElseGet(AutoscalingStatus::new);
        boolean out = !Objects.equals(was.getScaledOutAt(), is.getScaledOutAt());
        if (out || !Objects.equals(was.getScaledInAt(), is.getScaledInAt())) {
            AutoscalingActive.TYPE
                    .findIn(now.getConditions())
                    .ifPresent(why -> all.add(
                            new NewEvent(out ? ClusterEvent.SCALED_OUT : ClusterEvent.SCALED_IN, why.getMessage())));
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
                all.add(new NewEvent(
                        ClusterEvent.REPLICA_ATTACHED, node.getPod() + " is in sync with " + primaryOf(node, now)));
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
}
