package io.redtier.sidecar;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Starts sidecars for the tests of other packages. */
public final class Sidecars {
    private Sidecars() {}

    /** Starts a sidecar on free loopback ports. */
    public static Sidecar start(Origin app, Redtier.Builder policies) {
        return start(app, policies, EventLoops.proxyCount());
    }

    /** Starts a sidecar with the local API, and without an app. */
    public static Sidecar startLocalApi(Redtier.Builder policies) {
        Sidecar sidecar = new Sidecar(
                SidecarConfig.from(Map.of(
                        "REDTIER_API_PORT", "0",
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_LISTEN_PORT", "0",
                        "REDTIER_MANAGEMENT_PORT", "0",
                        "REDTIER_DRAIN", "0s")),
                policies);
        sidecar.start(1);
        return sidecar;
    }

    public static int localApiPort(Sidecar sidecar) {
        return sidecar.localApi().server().port();
    }

    /** Starts a sidecar with this number of event loops. */
    public static Sidecar start(Origin app, Redtier.Builder policies, int eventLoops) {
        Sidecar sidecar = new Sidecar(
                new SidecarConfig(
                        "127.0.0.1",
                        0,
                        "127.0.0.1",
                        app.port(),
                        SidecarConfig.AppProtocol.Http1,
                        SidecarConfig.SourceAddress.Pod,
                        0,
                        List.of(),
                        Duration.ofSeconds(5),
                        "",
                        null),
                policies);
        sidecar.start(eventLoops);
        return sidecar;
    }
}
