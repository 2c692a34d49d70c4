package io.redtier.crds.rediscluster;

/** Whether a Service has addresses of one IP family or of both. */
public enum IpFamilyPolicy {
    /** One address. */
    SingleStack,
    /** One address of each family that the Kubernetes cluster has. */
    PreferDualStack,
    /** One address of each family; the API server rejects the Service on a single-stack cluster. */
    RequireDualStack
}
