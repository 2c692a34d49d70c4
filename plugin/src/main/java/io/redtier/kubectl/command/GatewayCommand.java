package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.explain.PublishedPolicies;
import io.redtier.kubectl.gateway.CaddyWiring;
import io.redtier.kubectl.gateway.ContourWiring;
import io.redtier.kubectl.gateway.EnvoyGatewayWiring;
import io.redtier.kubectl.gateway.ExistingObjects;
import io.redtier.kubectl.gateway.FailureMode;
import io.redtier.kubectl.gateway.GatewayPolicy;
import io.redtier.kubectl.gateway.IngressNginxWiring;
import io.redtier.kubectl.gateway.IstioWiring;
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
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Prints the configuration that connects a gateway to the rate limit service, or verifies the connection. */
@Command(
        name = "gateway",
        description =
                "Prints the configuration that makes a gateway enforce a RateLimitPolicy, or verifies it. Changes nothing.")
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

    @Parameters(
            paramLabel = "POLICY",
            converter = PolicyArgument.RateLimitName.class,
            description = "Name of a RateLimitPolicy that targets routes.")
    private String name;

    @Option(
            names = "--for",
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

    @Option(
            names = "--ingress",
            paramLabel = "NAME",
            description = "For ingress-nginx: print the patch for this one of the targeted Ingresses.")
    private String ingress;

    @Option(
            names = "--multiple-providers",
            description =
                    "For Istio: istiod has PILOT_ENABLE_MULTIPLE_CUSTOM_AUTHZ_PROVIDERS, so other providers may exist.")
    private boolean multipleProviders;

    @Mixin
    private GatewayVerification verification;

    @Override
    int run(Kubectl kubectl, Terminal terminal) {
        checkOptions();
        if (verification.isRequested()) {
            return verification.run(kubectl, terminal, () -> policyInEffect(kubectl));
        }
        ServiceAddress given = address == null ? null : ServiceAddress.parse("--address", address);
        GatewayPolicy policy =
                GatewayPolicy.of(kubectl.get(Kind.RateLimitPolicy, name), PublishedPolicies.read(kubectl));
        if (given != null) {
            policy = policy.withAddress(given);
        }
        if (onFailure != null) {
            policy = policy.withFailure(FailureMode.requested(onFailure == OnFailure.allow));
        }
        Wiring wiring = wiring(policy, ExistingObjects.of(kubectl));
        terminal.print(wiring.text().lines().toList());
        wiring.warnings().forEach(warning -> terminal.say("warning: " + warning));
        return ExitCode.OK;
    }

    private JsonNode policyInEffect(Kubectl kubectl) {
        JsonNode policy = kubectl.get(Kind.RateLimitPolicy, name);
        GatewayPolicy.of(policy, PublishedPolicies.read(kubectl));
        return policy;
    }

    private Wiring wiring(GatewayPolicy policy, ExistingObjects existing) {
        return switch (gateway) {
            case TRAEFIK -> fileProvider ? TraefikWiring.file(policy) : TraefikWiring.objects(policy, existing);
            case NGINX -> NginxWiring.server(policy, upstream);
            case INGRESS_NGINX -> IngressNginxWiring.of(policy, existing, ingress);
            case CADDY -> CaddyWiring.of(policy);
            case ENVOY_GATEWAY -> EnvoyGatewayWiring.of(policy, existing);
            case ISTIO -> IstioWiring.of(policy, existing, multipleProviders);
            case CONTOUR -> ContourWiring.of(policy, existing);
        };
    }

    private void checkOptions() {
        reject(
                gateway == null && !verification.isRequested(),
                "Missing required option: '--for=GATEWAY' or '--verify=URL'");
        reject(
                verification.isRequested() && (gateway != null || onFailure != null || address != null),
                "--verify cannot be combined with --for, --on-failure or --address");
        reject(
                verification.hasOptions() && !verification.isRequested(),
                "--header, --connect-to, --cacert and --client require --verify");
        reject(ingress != null && gateway != Gateway.INGRESS_NGINX, "--ingress requires --for ingress-nginx");
        reject(multipleProviders && gateway != Gateway.ISTIO, "--multiple-providers requires --for istio");
        reject(fileProvider && gateway != Gateway.TRAEFIK, "--file-provider requires --for traefik");
        reject(upstream != null && gateway != Gateway.NGINX, "--upstream requires --for nginx");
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
