package io.redtier.crds.rediscluster;

/** The pods to which a Kubernetes node forwards external connections. */
public enum ExternalTrafficPolicy {
    /** All pods. */
    Cluster,
    /** Only the pods on that Kubernetes node. */
    Local
}
