package io.redtier.crds.rediscluster;

/** What is told of {@code resources.requests} and {@code resources.limits}. */
public final class ResourceAmounts {

    public static final String NAMES = "resource names are cpu and memory, in lower case, for example memory: 1Gi";

    public static final String MEMORY =
            "memory is in bytes, and m means a thousandth; use at least 1Mi, for example memory: 512Mi";

    public static final String CPU = "cpu is in cores, from 0 to less than 100; for half a core, set cpu: 500m";

    private ResourceAmounts() {}
}
