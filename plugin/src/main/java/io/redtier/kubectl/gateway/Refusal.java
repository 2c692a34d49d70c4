package io.redtier.kubectl.gateway;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;

/** The failures with which the command prints nothing, because its configuration would expose or stop an app. */
final class Refusal {

    /** The way to limit requests where the gateway's only external check is taken. */
    static final String USE_THE_SIDECAR =
            "target the app's Deployment instead of its route, so that the sidecar or the library applies the limits";

    private Refusal() {}

    static PluginFailure because(String problem, String remedy) {
        return new PluginFailure(ExitCode.NOT_WELL, problem + "; " + remedy);
    }
}
