package io.redtier.kubectl.command;

import io.redtier.kubectl.explain.PublishedPolicies;
import io.redtier.kubectl.gateway.CaddyWiring;
import io.redtier.kubectl.gateway.ContourWiring;
import io.redtier.kubectl.gateway.ExtAuthzWiring;
import io.redtier.kubectl.gateway.FailureMode;
import io.redtier.kubectl.gateway.GatewayPolicy;
import io.redtier.kubectl.gateway.NginxWiring;
import io.redtier.kubectl.gateway.ServiceAddress;
import io.redtier.kubectl.gateway.TraefikWiring;
import io.redtier.kubectl.gateway.Wiring;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Prints the configuration that connects a gateway to the rate limit service. */
@Command(
        name = "gateway",
        description = "Prints the configuration that makes a gateway enforce a RateLimitPolicy. Changes nothing.")
final class GatewayCommand extends ClusterCommand {

    /** The supported gateways. picocli completes the names that {@link #toString} returns. */
    enum Gateway {
        TRAEFIK,
        NGINX,
        INGRESS_NGINX,
        CADDY,
        ENVOY_GATEWAY,
        ISTIO,
        CONTOUR;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Replaces picocli's error message, which would also list the names of the constants. */
    static final class GatewayName implements ITypeConverter<Gateway> {
        @Override
        public Gateway convert(String value) {
            return Stream.of(Gateway.values())
                    .filter(gateway -> gateway.toString().equalsIgnoreCase(value))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + value + "' is not a supported gateway; use one of " + List.of(Gateway.values())));
        }
    }

    /** The values of {@code --on-failure}. */
    enum OnFailure {
        allow,
        deny
    }

    @Parameters(paramLabel = "POLICY", description = "Name of a RateLimitPolicy that targets routes.")
    private String name;

    @Option(
            names = "--for",
            required = true,
            converter = GatewayName.class,
            paramLabel = "GATEWAY",
            description = "The gateway: ${COMPLETION-CANDIDATES}.")
    private Gateway gateway;

    @Option(
            names = "--on-failure",
            paramLabel = "allow|deny",
            description = "What the gateway does with requests while the rate limit service is unavailable. Default:"
                    + " what the policy does while Redis is unavailable.")
    private OnFailure onFailure;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Address at which the gateway reaches the HTTP check. Default: status.gateway of the policy.")
    private String address;

    @Option(
            names = "--file-provider",
            description = "For Traefik: print a dynamic configuration file instead of Middleware objects.")
    private boolean fileProvider;

    @Option(
            names = "--upstream",
            paramLabel = "NAME",
            description = "For nginx: call the service through this upstream block, which keeps connections open.")
    private String upstream;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        checkOptions();
        ServiceAddress given = address == null ? null : ServiceAddress.parse("--address", address);
        GatewayPolicy policy =
                GatewayPolicy.of(kubectl.get(Kind.RateLimitPolicy, name), PublishedPolicies.read(kubectl));
        if (given != null) {
            policy = policy.withAddress(given);
        }
        if (onFailure != null) {
            policy = policy.withFailure(FailureMode.requested(onFailure == OnFailure.allow));
        }
        Wiring wiring = wiring(policy);
        terminal.print(wiring.text().lines().toList());
        wiring.warnings().forEach(warning -> terminal.say("warning: " + warning));
        return ExitCode.OK;
    }

    private Wiring wiring(GatewayPolicy policy) {
        return switch (gateway) {
            case TRAEFIK -> fileProvider ? TraefikWiring.file(policy) : TraefikWiring.objects(policy);
            case NGINX -> NginxWiring.server(policy, upstream);
            case INGRESS_NGINX -> NginxWiring.ingress(policy);
            case CADDY -> CaddyWiring.of(policy);
            case ENVOY_GATEWAY -> ExtAuthzWiring.envoyGateway(policy);
            case ISTIO -> ExtAuthzWiring.istio(policy);
            case CONTOUR -> ContourWiring.of(policy);
        };
    }

    private void checkOptions() {
        reject(fileProvider && gateway != Gateway.TRAEFIK, "--file-provider requires --for traefik");
        reject(upstream != null && gateway != Gateway.NGINX, "--upstream requires --for nginx");
        reject(
                upstream != null && !upstream.matches("[A-Za-z0-9][\\w.-]*"),
                "--upstream '" + upstream + "' is not a valid name; use letters, digits, '.', '_' and '-'");
        reject(
                upstream != null && address != null,
                "--address cannot be combined with --upstream; put the address into the upstream block");
        reject(
                address != null && (gateway == Gateway.ENVOY_GATEWAY || gateway == Gateway.CONTOUR),
                "--address cannot be combined with --for " + gateway + ", which refers to the Service by name");
    }

    private static void reject(boolean invalid, String message) {
        if (invalid) {
            throw new PluginFailure(ExitCode.USAGE, message);
        }
    }
}
