package io.redtier.operator.rediscluster.plan;

/**
 * The Kubernetes node, the zone and the shard of a pod. Immutable.
 *
 * @param machine name of the Kubernetes node; empty while the pod is not scheduled
 * @param zone zone of the Kubernetes node; empty if it is unknown
 * @param shardLabel value of the pod's shard label; empty if it has none
 */
public record PodPlacement(String machine, String zone, String shardLabel) {

    public static final PodPlacement NONE = new PodPlacement("", "", "");
}
