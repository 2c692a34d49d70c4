package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Templates.commented;
import static io.redtier.kubectl.gateway.Templates.each;
import static io.redtier.kubectl.gateway.Templates.list;
import static io.redtier.kubectl.gateway.Templates.quoted;

import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.gateway.GatewayPolicy.Pods;
import io.redtier.kubectl.gateway.GatewayPolicy.Target;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Generates the objects with which Envoy Gateway and Istio configure Envoy's HTTP {@code ext_authz} filter. */
public final class ExtAuthzWiring {

    private static final String PATH = "/check/ext-authz";
    private static final int FIRST_SERVER_ERROR = 500;

    private ExtAuthzWiring() {}

    /** Returns a SecurityPolicy of Envoy Gateway. */
    public static Wiring envoyGateway(GatewayPolicy given) {
        GatewayPolicy policy = enforceable(given);
        List<Target> targets = policy.targets().stream()
                .filter(target -> target.kind() != RouteKind.Ingress)
                .toList();
        if (targets.isEmpty()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RateLimitPolicy '" + policy.name()
                            + "' targets only Ingresses, which Envoy Gateway does not serve;"
                            + " target an HTTPRoute, GRPCRoute or Gateway");
        }
        String text = policy.heading()
                + policy.failure().comment()
                + """
                # Only one SecurityPolicy applies to a route. If the route or its Gateway already has one, for example for
                # authentication, add extAuth to that SecurityPolicy instead of applying this one.
                ---
                apiVersion: gateway.envoyproxy.io/v1alpha1
                kind: SecurityPolicy
                metadata:
                  name: "%s"
                  namespace: "%s"
                spec:
                  targetRefs:
                %s  extAuth:
                    http:
                      backendRefs: [{name: %s, port: %s}]
                      path: %s
                      headersToBackend: [%s]
                    headersToExtAuth: %s
                    timeout: %ss
                    failOpen: %s
                    statusOnError: 503
                """.formatted(
                                objectName(policy.name()),
                                policy.namespace(),
                                each(targets, target -> "    - {group: %s, kind: %s, name: %s}\n"
                                        .formatted(target.kind().group(), target.kind(), quoted(target.name()))),
                                policy.http().service(),
                                policy.http().port(),
                                PATH,
                                GatewayPolicy.COUNTED,
                                list(policy.requests().headersWith("x-forwarded-for")),
                                policy.requests().timeoutSeconds(),
                                policy.failure().allows());
        return new Wiring(text, policy.failureWarnings());
    }

    /** Returns Istio's AuthorizationPolicies, and the extension provider that they refer to as a comment. */
    public static Wiring istio(GatewayPolicy given) {
        GatewayPolicy policy = enforceable(given);
        if (policy.pods().isEmpty()
                || policy.pods().stream().anyMatch(pods -> pods.labels().isEmpty())) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "Istio selects the gateway by its labels; set selector.matchLabels in each entry of"
                            + " spec.gateway.pods of RateLimitPolicy '" + policy.name() + "'");
        }
        String provider = "redtier-" + policy.namespace();
        List<String> warnings = new ArrayList<>(policy.failureWarnings());
        warnings.add("by default, Istio allows one CUSTOM provider per gateway; if another AuthorizationPolicy of the"
                + " gateway names a provider other than " + provider + ", Istio denies the requests of both policies");
        // A pattern can have only one *, and a client must not evade the check by adding a port to a wildcard host.
        boolean allHosts = policy.hosts().isEmpty() || policy.hosts().stream().anyMatch(host -> host.startsWith("*"));
        if (allHosts) {
            warnings.add("a route has a wildcard host name or none, so Istio sends a check for every request of the"
                    + " gateway to namespace " + policy.namespace());
        }
        String rule = allHosts
                ? "{}"
                : "to: [{operation: {hosts: %s}}]"
                        .formatted(list(policy.hosts().stream()
                                .flatMap(host -> Stream.of(host, host + ":*"))
                                .toList()));
        StringBuilder text = new StringBuilder(policy.heading()
                + policy.failure().comment()
                + "# First add this provider to meshConfig. Istio denies requests whose provider is unknown.\n"
                + commented(provider(policy, provider)));
        for (int i = 0; i < policy.pods().size(); i++) {
            String name = (i == 0 ? "" : i + ".") + policy.namespace() + "." + policy.name();
            text.append(authorizationPolicy(objectName(name), policy.pods().get(i), provider, rule));
        }
        return new Wiring(text.toString(), warnings);
    }

    private static String provider(GatewayPolicy policy, String name) {
        return """
            extensionProviders:
              - name: %s
                envoyExtAuthzHttp:
                  service: "%s"
                  port: %s
                  pathPrefix: %s
                  includeRequestHeadersInCheck: %s
                  headersToUpstreamOnAllow: [%s]
                  headersToDownstreamOnAllow: [ratelimit, ratelimit-policy, "x-ratelimit-*"]
                  timeout: %ss
                  failOpen: %s
                  statusOnError: "503"
            """.formatted(
                        name,
                        policy.http().fullyQualified().host(),
                        policy.http().port(),
                        PATH,
                        list(policy.requests().headersWith("x-forwarded-for")),
                        GatewayPolicy.COUNTED,
                        policy.requests().timeoutSeconds(),
                        policy.failure().allows());
    }

    private static String authorizationPolicy(String name, Pods pods, String provider, String rule) {
        return """
            ---
            apiVersion: security.istio.io/v1
            kind: AuthorizationPolicy
            metadata:
              name: "%s"
              namespace: %s
            spec:
              selector:
                matchLabels:
            %s  action: CUSTOM
              provider: {name: %s}
              rules:
                - %s
            """.formatted(
                        name,
                        quoted(pods.namespace()),
                        each(
                                pods.labels().entrySet(),
                                label -> "      " + quoted(label.getKey()) + ": " + quoted(label.getValue()) + "\n"),
                        provider,
                        rule);
    }

    /** Envoy treats a 5xx response to a check as a failure of the service, so failing open would allow rejected requests. */
    private static GatewayPolicy enforceable(GatewayPolicy policy) {
        return policy.requests().statuses().stream()
                .filter(status ->
                        status >= FIRST_SERVER_ERROR && policy.failure().allows())
                .findFirst()
                .map(status -> policy.withFailure(new FailureMode(
                        false, "a limit rejects with status " + status + ", which Envoy treats as a failure")))
                .orElse(policy);
    }

    private static String objectName(String name) {
        return "redtier-" + name;
    }
}
