package io.redtier.sidecar.config;

import io.redtier.sidecar.config.SidecarConfig.InvalidConfigException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Settings of the rate limit service, from the environment. The port 0 selects any free port. Immutable.
 *
 * @param listenHost     {@code REDTIER_LISTEN_HOST}, default all addresses
 * @param httpPort       the HTTP check; {@code REDTIER_LISTEN_PORT}, default 8080
 * @param grpcPort       Envoy's rate limit protocol; {@code REDTIER_GRPC_PORT}, default 8081
 * @param managementPort health and metrics; {@code REDTIER_MANAGEMENT_PORT}, default 9901
 * @param shutdownDelay  how long the service keeps serving at least after SIGTERM, while gateways learn that the pod is
 *                       terminating; {@code REDTIER_SHUTDOWN_DELAY}, default 5s
 * @param drain          how long the service keeps serving at most; {@code REDTIER_DRAIN}, default 20s
 */
public record ServiceConfig(
        String listenHost, int httpPort, int grpcPort, int managementPort, Duration shutdownDelay, Duration drain) {

    /**
     * Reads the environment.
     *
     * @throws InvalidConfigException with all problems
     */
    public static ServiceConfig from(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        SidecarConfig.Reader read = new SidecarConfig.Reader(environment, problems);
        ServiceConfig config = new ServiceConfig(
                read.text("REDTIER_LISTEN_HOST", "0.0.0.0"),
                read.port("REDTIER_LISTEN_PORT", "8080", 0),
                read.port("REDTIER_GRPC_PORT", "8081", 0),
                read.port("REDTIER_MANAGEMENT_PORT", "9901", 0),
                read.duration("REDTIER_SHUTDOWN_DELAY", "5s"),
                read.duration("REDTIER_DRAIN", "20s"));
        read.choice(LogFormat.VARIABLE, LogFormat.Text);
        int[] fixed = IntStream.of(config.httpPort, config.grpcPort, config.managementPort)
                .filter(port -> port != 0)
                .toArray();
        if (IntStream.of(fixed).distinct().count() < fixed.length) {
            problems.add(
                    "two of REDTIER_LISTEN_PORT, REDTIER_GRPC_PORT and REDTIER_MANAGEMENT_PORT are equal; use three different ports");
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfigException(problems);
        }
        return config;
    }
}
