package io.redtier.crds;

/** The versions of the API group {@code redtier.io}. Both have the same schema, so they need no conversion webhook. */
public final class ApiVersions {

    /** The version for new manifests. */
    public static final String STABLE = "v1";

    /** The version that the API server stores, and that the Java types read and write. */
    public static final String STORAGE = "v1alpha1";

    private ApiVersions() {}
}
