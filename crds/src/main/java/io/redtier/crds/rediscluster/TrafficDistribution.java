package io.redtier.crds.rediscluster;

/** The pods that a Service prefers. */
public enum TrafficDistribution {
    /** Pods in the zone of the client. */
    PreferSameZone,
    /** Pods on the Kubernetes node of the client, and then pods in its zone. */
    PreferSameNode
}
