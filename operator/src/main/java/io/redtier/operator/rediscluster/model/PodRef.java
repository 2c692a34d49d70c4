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
 * @param storage where it keeps Redis's files
 * @param terminating whether it is being deleted
 * @param roleLabel value of the role label; empty when it has none
 */
public record PodRef(
        String name,
        String uid,
        String ip,
        boolean running,
        Storage storage,
        boolean terminating,
        String roleLabel,
        PodPlacement placement) {

    public enum Storage {
        /** A volume, or unknown because the pod is absent. */
        VOLUME,
        /** A claim that has no volume yet, so that the pod has never run with one. */
        UNBOUND_CLAIM,
        EMPTY_DIR
    }

    /** A pod that is wanted and does not exist. */
    public static PodRef absent(String name) {
        return absent(name, false);
    }

    static PodRef absent(String name, boolean unused) {
        return new PodRef(
                name, "", "", false, unused ? Storage.UNBOUND_CLAIM : Storage.VOLUME, false, "", PodPlacement.NONE);
    }

    public boolean unused() {
        return storage == Storage.UNBOUND_CLAIM;
    }

    public boolean ephemeral() {
        return storage == Storage.EMPTY_DIR;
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
