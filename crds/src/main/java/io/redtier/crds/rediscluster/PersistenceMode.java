package io.redtier.crds.rediscluster;

/** Whether data survives the restart of a pod, and how Redis writes it. */
public enum PersistenceMode {
    /** Nothing is written; a node that restarts copies from the primary. */
    None,
    /** RDB snapshots at intervals; the last minutes can be lost. */
    Snapshot,
    /** Append-only file, written to disk every second. */
    AppendOnly;

    /** Returns the mode that all pods of a RedisCluster have, which is {@link #None} while persistence is being added. */
    public static PersistenceMode inEffect(RedisCluster cluster) {
        PersistenceSpec wanted = cluster.getSpec().getPersistence();
        boolean lacking = cluster.getStatus() != null && cluster.getStatus().getPersistence() == None;
        return lacking || wanted == null || wanted.getMode() == null ? None : wanted.getMode();
    }
}
