package io.redtier.operator.rediscluster.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.crds.conditions.ConditionCatalog;
import io.redtier.crds.conditions.EventReason;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.FeatureConditions.AutoscalingActive;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.AutoscalingStatus;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.plan.Step;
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
        boolean forming = ClusterConditions.isForming(before);
        List<NewEvent> all = new ArrayList<>(StepEvents.of(done, forming));
        if (now.getSlotsAssigned() == null) {
            primary(before, now, all);
        } else {
            all.addAll(ShardedEvents.between(before, now));
        }
        if (!forming) { // The Event Ready counts the first replicas.
            replicas(before, now, all);
        }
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
        Map<String, List<String>> byPrimary = new TreeMap<>();
        for (NodeStatus node : now.getNodes()) {
            boolean wasInSync = Optional.ofNullable(old.get(node.getPod()))
                    .filter(ClusterEvents::isReplicaInSync)
                    .isPresent();
            if (isReplicaInSync(node) && !wasInSync) {
                byPrimary
                        .computeIfAbsent(primaryOf(node, now), key -> new ArrayList<>())
                        .add(node.getPod());
            }
        }
        byPrimary.forEach((primary, pods) -> all.add(new NewEvent(
                ClusterEvent.REPLICA_ATTACHED,
                Listing.names(pods) + (pods.size() == 1 ? " is" : " are") + " in sync with " + primary)));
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
