package io.redtier.crds.rediscluster;

/** The service mesh that the pods of a RedisCluster join. */
public enum ServiceMesh {
    /** The pods stay out of Istio and Linkerd, even in a namespace that is part of the mesh. */
    Excluded,
    /** Istio with sidecar proxies. */
    Istio,
    /** Istio in ambient mode. */
    IstioAmbient,
    /** Linkerd. */
    Linkerd
}
