package io.redtier.operator.rediscluster.model;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PodPlacement;

/**
 * A pod of a RedisCluster as Kubernetes knows it. Immutable.
 *
 * @param name of the pod
 * @param uid of the pod; empty when there is no such pod
 * @param ip its address; empty while it has none
 * @param running whether its container runs
 * @param unused whether it has a claim that has no volume yet, so that it has never run with one
 * @param terminating whether it is being deleted
 * @param roleLabel value of the role label; empty when it has none
 * @param ephemeral whether it keeps Redis's files in an emptyDir
 */
public record PodRef(
        String name,
        String uid,
        String ip,
        boolean running,
        boolean unused,
        boolean terminating,
        String roleLabel,
        PodPlacement placement,
        boolean ephemeral) {

    /** Creates a pod that is not known to lack a volume. */
    public PodRef(
            String name,
            String uid,
            String ip,
            boolean running,
            boolean unused,
            boolean terminating,
            String roleLabel,
            PodPlacement placement) {
        this(name, uid, ip, running, unused, terminating, roleLabel, placement, false);
    }

    /** A pod that is wanted and does not exist. */
    public static PodRef absent(String name) {
        return absent(name, false);
    }

    static PodRef absent(String name, boolean unused) {
        return new PodRef(name, "", "", false, unused, false, "", PodPlacement.NONE);
    }

    public int ordinal() {
        return NodeView.ordinalOf(name);
    }

    public String machine() {
        return placement.machine();
    }

    public String shardLabel() {
        return placement.shardLabel();
    }

    /** Whether there is something to connect to. */
    public boolean canBeAsked() {
        return running && !ip.isEmpty();
    }
}
