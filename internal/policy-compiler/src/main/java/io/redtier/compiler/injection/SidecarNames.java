package io.redtier.compiler.injection;

/** The names and ports that identify the sidecar in a pod. */
public final class SidecarNames {
    public static final String CONTAINER = "redtier";
    public static final String APP_PORT_VARIABLE = "REDTIER_APP_PORT";
    public static final int PROXY_PORT = 15080;
    public static final int MANAGEMENT_PORT = 15901;
    public static final int API_PORT = 15902;

    private SidecarNames() {}
}
