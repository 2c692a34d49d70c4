package io.redtier.crds.rediscluster;

/** The replicas that clients read from. */
public enum ReplicaReads {
    /** All replicas equally. */
    AnyZone,
    /** The replicas in the zone of the client, or all replicas if that zone has none. */
    PreferSameZone
}
