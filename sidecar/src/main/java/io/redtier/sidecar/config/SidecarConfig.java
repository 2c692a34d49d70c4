package io.redtier.sidecar.config;

import io.redtier.runtime.document.Network;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Settings of the sidecar, from the environment. Immutable.
 *
 * @param listenHost     where clients connect; {@code REDTIER_LISTEN_HOST}, default all addresses
 * @param listenPort     {@code REDTIER_LISTEN_PORT}, 1 to 65535, default 8080; 0 takes any free one
 * @param appHost        where the app listens; {@code REDTIER_APP_HOST}, default 127.0.0.1
 * @param appPort        {@code REDTIER_APP_PORT}, 1 to 65535; with the local API it may be unset, which gives 0: no proxy
 * @param appProtocol    what the app speaks; {@code REDTIER_APP_PROTOCOL}, default Http1
 * @param sourceAddress  from where an app on loopback sees clients come; {@code REDTIER_SOURCE_ADDRESS}, default Pod
 * @param managementPort health and metrics; {@code REDTIER_MANAGEMENT_PORT}, default 9901; 0 takes any free one
 * @param trustedProxies whose {@code X-Forwarded-For} is believed; {@code REDTIER_TRUSTED_PROXIES}, CIDRs separated by
 *                       commas, default none
 * @param drain          longest wait for open requests at the end; {@code REDTIER_DRAIN}, default 20s
 * @param quietToken     what others than the pod itself must have to ask for {@code /health/quiet}; {@code
 *                       REDTIER_QUIET_TOKEN}, default none: everybody may
 * @param api            the local API; null if it is off
 */
public record SidecarConfig(
        String listenHost,
        int listenPort,
        String appHost,
        int appPort,
        AppProtocol appProtocol,
        SourceAddress sourceAddress,
        int managementPort,
        List<Network> trustedProxies,
        Duration drain,
        String quietToken,
        ApiConfig api) {

    /** Returns false for a worker pod, whose app only uses the local API. */
    public boolean hasProxy() {
        return appPort != 0;
    }

    /** Returns whether the app has a host name, such as that of a Compose service, and so may use the sidecar's port numbers. */
    boolean isAppOnAnotherHost() {
        return Network.address(appHost).isEmpty()
                && !appHost.equalsIgnoreCase("localhost")
                && !appHost.equals(listenHost);
    }

    /** What is spoken to the app. */
    public enum AppProtocol {
        /** HTTP/1.1. */
        Http1,
        /** HTTP/2 without TLS, as gRPC servers speak it. */
        H2c
    }

    /** The address from which clients' requests reach an app on loopback. */
    public enum SourceAddress {
        /** The address at which the client reached the pod. */
        Pod,
        /** 127.0.0.1 or ::1, for apps that trust only these addresses as their proxy. */
        Loopback
    }

    /**
     * Reads the environment.
     *
     * @throws InvalidConfigException with all that is wrong
     */
    public static SidecarConfig from(Map<String, String> environment) {
        List<String> problems = new ArrayList<>();
        Reader read = new Reader(environment, problems);
        ApiConfig api = ApiConfig.read(read);
        boolean worker = api != null && read.text("REDTIER_APP_PORT", "").isEmpty();
        SidecarConfig config = new SidecarConfig(
                read.text("REDTIER_LISTEN_HOST", "0.0.0.0"),
                read.port("REDTIER_LISTEN_PORT", "8080", 0),
                read.text("REDTIER_APP_HOST", "127.0.0.1"),
                worker ? 0 : read.port("REDTIER_APP_PORT", "", 1),
                read.choice("REDTIER_APP_PROTOCOL", AppProtocol.Http1),
                read.choice("REDTIER_SOURCE_ADDRESS", SourceAddress.Pod),
                read.port("REDTIER_MANAGEMENT_PORT", "9901", 0),
                read.networks("REDTIER_TRUSTED_PROXIES"),
                read.duration("REDTIER_DRAIN", "20s"),
                read.text("REDTIER_QUIET_TOKEN", ""),
                api);
        // Only validated here, because logging starts earlier.
        read.choice(LogFormat.VARIABLE, LogFormat.Text);
        if (problems.isEmpty() && api != null) {
            api.checkPorts(config, problems);
        }
        if (problems.isEmpty()
                && config.hasProxy()
                && config.listenPort() == config.appPort()
                && !config.isAppOnAnotherHost()
                && (config.listenHost().equals("0.0.0.0") || config.listenHost().equals(config.appHost()))) {
            problems.add("REDTIER_APP_PORT is " + config.appPort()
                    + ", the port that the sidecar itself listens on; configure the app to listen on another"
                    + " port");
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfigException(problems);
        }
        return config;
    }

    /** Invalid environment variables of the sidecar. */
    public static final class InvalidConfigException extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private final transient List<String> problems;

        InvalidConfigException(List<String> problems) {
            super(String.join("; ", problems));
            this.problems = List.copyOf(problems);
        }

        /** Each names the variable, what was wrong and what to write instead. */
        public List<String> problems() {
            return problems;
        }
    }

    record Reader(Map<String, String> environment, List<String> problems) {

        String text(String name, String otherwise) {
            String value = environment.getOrDefault(name, "").strip();
            return value.isEmpty() ? otherwise : value;
        }

        int port(String name, String otherwise, int lowest) {
            String value = text(name, otherwise);
            try {
                int port = Integer.parseInt(value);
                if (port >= lowest && port <= 65_535) {
                    return port;
                }
            } catch (NumberFormatException e) {
                // Told below.
            }
            problems.add(name + (value.isEmpty() ? " is not set" : " is \"" + value + "\"") + "; use a port from "
                    + lowest + " to 65535");
            return 0;
        }

        <E extends Enum<E>> E choice(String name, E otherwise) {
            String value = text(name, otherwise.name());
            E[] choices = otherwise.getDeclaringClass().getEnumConstants();
            for (E choice : choices) {
                if (choice.name().equals(value)) {
                    return choice;
                }
            }
            problems.add(name + " is \"" + value + "\"; use "
                    + Stream.of(choices).map(Enum::name).collect(Collectors.joining(" or ")));
            return otherwise;
        }

        List<Network> networks(String name) {
            List<String> networks = new ArrayList<>();
            for (String part : text(name, "").split(",", -1)) {
                if (!part.isBlank()) {
                    networks.add(part.strip());
                }
            }
            try {
                return networks.stream().map(Network::parse).toList();
            } catch (IllegalArgumentException e) {
                problems.add(name + ": " + e.getMessage());
                return List.of();
            }
        }

        Duration duration(String name, String otherwise) {
            String value = text(name, otherwise);
            try {
                return Durations.parse(value);
            } catch (IllegalArgumentException e) {
                problems.add(name + ": " + e.getMessage());
                return Duration.ZERO;
            }
        }
    }
}
