package io.redtier.operator.rediscluster.network;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.FeatureConditions.ZoneLocalReads;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.ReplicaReads;
import io.redtier.operator.Labels;
import io.redtier.operator.network.Zones;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reports whether {@code replicaReads: PreferSameZone} can take effect. Thread-safe. */
public final class ZoneCondition {

    private final Zones zones = Zones.expected();

    public Optional<StatusCondition> report(RedisCluster cluster, Context<RedisCluster> context) {
        if (cluster.getSpec().getReplicaReads() != ReplicaReads.PreferSameZone) {
            return Optional.empty();
        }
        return condition(context.getSecondaryResourcesAsStream(Pod.class), pod -> zones.of(pod, context.getClient()));
    }

    /** Returns the condition; empty while no Redis pod is scheduled. */
    static Optional<StatusCondition> condition(Stream<Pod> pods, Function<Pod, String> zoneOf) {
        SortedSet<String> known = new TreeSet<>();
        SortedSet<String> nodesWithoutZone = new TreeSet<>();
        pods.filter(pod -> Labels.REDIS.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .forEach(pod -> {
                    String zone = zoneOf.apply(pod);
                    if (zone.isEmpty()) {
                        nodesWithoutZone.add(pod.getSpec().getNodeName());
                    } else {
                        known.add(zone);
                    }
                });
        if (!nodesWithoutZone.isEmpty()) {
            return Optional.of(
                    ZoneLocalReads.ZONE_UNKNOWN.with("reads may leave the client's zone, because the zone of "
                            + "Kubernetes node " + nodesWithoutZone.first() + " is unknown; give every node the label "
                            + Labels.ZONE + ", and allow the operator to get nodes"));
        }
        return known.isEmpty()
                ? Optional.empty()
                : Optional.of(ZoneLocalReads.ZONES_KNOWN.with(
                        "reads prefer the replicas in the client's zone; zones with Redis pods: "
                                + String.join(", ", known)));
    }
}
