package io.redtier.sidecar;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.SidecarConfig;
import java.time.Duration;
import java.util.List;

/** Starts sidecars for the tests of other packages. */
public final class Sidecars {
    private Sidecars() {}

    /** Starts a sidecar on free loopback ports. */
    public static Sidecar start(Origin app, Redtier.Builder policies) {
        return start(app, policies, EventLoops.proxyCount());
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
