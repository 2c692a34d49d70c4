package io.redtier.compiler.routes;

import io.redtier.runtime.document.Workload;

/** The names and ports of the rate limit service. A namespace has one such service while its policies target routes. */
public final class RateLimitService {

    /** The name of the Deployment, the Service, the PodDisruptionBudget and the NetworkPolicy. */
    public static final String NAME = "redtier-ratelimit";

    /** The value of the label {@code redtier.io/component} on these objects and on the pods. */
    public static final String COMPONENT = "ratelimit";

    public static final int HTTP_PORT = 8080;
    public static final int GRPC_PORT = 8081;
    public static final int MANAGEMENT_PORT = 9901;

    private RateLimitService() {}

    /** Returns the workload for which the service's policy document and Redis user are published. */
    public static Workload workload(String namespace) {
        return new Workload(namespace, "RateLimitService", "gateway");
    }

    /** Returns whether the workload is a rate limit service. */
    public static boolean is(Workload workload) {
        return workload.equals(workload(workload.namespace()));
    }

    /** Returns the host name of the namespace's Service. */
    public static String host(String namespace) {
        return NAME + "." + namespace + ".svc";
    }
}
