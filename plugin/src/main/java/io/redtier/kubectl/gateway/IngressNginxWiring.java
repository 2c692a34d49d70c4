package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.YamlText.map;
import static io.redtier.kubectl.kube.Kubectl.name;
import static io.redtier.kubectl.kube.Kubectl.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Generates the patch that adds the check to an Ingress of ingress-nginx. The patch keeps the user's snippets. nginx has one
 * {@code auth_request} per location, so an Ingress that uses it for a login gets no patch.
 */
public final class IngressNginxWiring {

    private static final String PREFIX = "nginx.ingress.kubernetes.io/";
    private static final String SERVER = "server-snippet";
    private static final String LOCATION = "configuration-snippet";

    /** These configure the {@code auth_request}, so they indicate a login, or would cache or change the check. */
    private static final List<String> OF_A_LOGIN =
            List.of("auth-signin", "auth-method", "auth-cache-key", "auth-keepalive", "auth-proxy-set-headers");

    private final GatewayPolicy policy;
    private final Printout out;

    private IngressNginxWiring(GatewayPolicy policy) {
        if (policy.names(RouteKind.Ingress).isEmpty()) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "RateLimitPolicy '" + policy.name() + "' targets no Ingress, and ingress-nginx serves no other"
                            + " routes; target an Ingress, or use --for nginx");
        }
        this.policy = policy;
        this.out = new Printout(policy, "ingress-nginx 1.9").failureMode();
    }

    /**
     * Returns a merge patch.
     *
     * @param only the Ingress to patch; null for all targeted Ingresses, if the same patch fits them all
     * @throws PluginFailure if the patch would remove a login or a snippet
     */
    public static Wiring of(GatewayPolicy policy, ExistingObjects existing, String only) {
        return new IngressNginxWiring(policy).print(existing, only);
    }

    private Wiring print(ExistingObjects existing, String only) {
        List<String> targeted = policy.names(RouteKind.Ingress);
        if (only != null && !targeted.contains(only)) {
            throw Names.unknown("Ingress '" + only + "' among the targets of " + policy.name(), only, targeted);
        }
        List<String> names = only == null ? targeted : List.of(only);
        List<JsonNode> ingresses =
                names.stream().map(name -> read(existing, name)).toList();
        List<JsonNode> known =
                ingresses.stream().filter(ingress -> !ingress.isMissingNode()).toList();
        known.forEach(this::requireFreeCheck);
        known.forEach(IngressNginxWiring::requireUneditedLocations);
        known.forEach(ingress -> checkNeighbours(ingress, existing));
        IngressNginxController.check(policy, existing, usesGlobalLogin(ingresses), out);
        if (ingresses.stream().map(ingress -> patch(ingress, false)).distinct().count() > 1) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "the Ingresses " + String.join(", ", names) + " need different patches to keep their own settings;"
                            + " print each patch with --ingress NAME");
        }
        boolean single = ingresses.size() == 1;
        if (hasOnlyDefaultBackend(ingresses.get(0))) {
            out.note(
                    "The patch adds a rule for the default backend, because ingress-nginx ignores the server-snippet of an"
                            + " Ingress without rules.");
        }
        out.step("Run this command for " + (single ? "the Ingress " : "each of the Ingresses ")
                        + String.join(", ", names) + ", and copy the changes to your manifests:")
                .exampleLine("kubectl patch ingress NAME -n " + policy.namespace() + " --patch-file FILE")
                .text(YamlText.of(patch(ingresses.get(0), single)));
        return out.finish("In one update of each Ingress, remove auth-url, auth-response-headers, auth-snippet and the"
                + " snippets' directives that mention redtier. Keep your own directives.");
    }

    private JsonNode read(ExistingObjects existing, String name) {
        Optional<JsonNode> ingress = existing.find(GatewayPolicy.resource(RouteKind.Ingress), policy.namespace(), name);
        if (ingress.isEmpty()) {
            out.warn(
                    "cannot read Ingress " + name + ". This patch replaces its auth-url and its snippets, which removes"
                            + " a login or access rules that they contain; run the command again when you can read the Ingress");
        }
        return ingress.orElse(MissingNode.getInstance());
    }

    private static boolean usesGlobalLogin(List<JsonNode> ingresses) {
        return ingresses.stream()
                .anyMatch(ingress -> !annotation(ingress, "enable-global-auth").equals("false"));
    }

    private String checkUrl() {
        return "http://" + policy.http().fullyQualified() + NginxWiring.PATH;
    }

    /** A login can have the same path, so another address counts only together with the printed snippet. */
    private boolean isCheck(String url, JsonNode ingress) {
        return url.equals(checkUrl())
                || (url.endsWith(NginxWiring.PATH)
                        && annotation(ingress, LOCATION).contains("@redtier_rejected"));
    }

    private static void requireUneditedLocations(JsonNode ingress) {
        String location = NginxSnippets.editedLocation(annotation(ingress, SERVER));
        if (location != null) {
            throw Refusal.because(
                    "Ingress " + name(ingress) + " has your changes in the location " + location + " of its " + SERVER
                            + ", which the patch would remove",
                    "restore that location as it was printed, run the command again, and repeat your changes in the patch");
        }
    }

    private void requireFreeCheck(JsonNode ingress) {
        String subject = "Ingress " + name(ingress);
        String url = annotation(ingress, "auth-url");
        Optional<String> login = !url.isBlank() && !isCheck(url, ingress)
                ? Optional.of("auth-url")
                : OF_A_LOGIN.stream()
                        .filter(key -> !annotation(ingress, key).isBlank())
                        .findFirst();
        if (login.isPresent()) {
            throw Refusal.because(
                    subject + " configures a login with the annotation " + PREFIX + login.get()
                            + ". nginx has only one external check per location, so the rate limit check would replace"
                            + " the login",
                    Refusal.USE_THE_SIDECAR);
        }
        if (annotation(ingress, "satisfy").strip().equalsIgnoreCase("any")) {
            throw Refusal.because(
                    subject + " has " + PREFIX + "satisfy: any, so every request within its limits would bypass the"
                            + " login and the allowed source ranges",
                    "use satisfy: all, or " + Refusal.USE_THE_SIDECAR);
        }
        if (annotation(ingress, "canary").equals("true")) {
            throw Refusal.because(
                    subject + " is a canary, whose auth-url ingress-nginx ignores",
                    "target the main Ingress, whose check also covers the canary");
        }
        for (String key : List.of(SERVER, LOCATION)) {
            String directive = NginxSnippets.conflict(annotation(ingress, key));
            if (directive != null) {
                throw Refusal.because(
                        subject + " has the directive '" + directive + "' in its " + key
                                + ", which cannot be combined with the rate limit check",
                        "remove the directive, or " + Refusal.USE_THE_SIDECAR);
            }
        }
    }

    /** The Ingresses of a host share one server block. It gets the server snippet and the aliases of only the oldest. */
    private void checkNeighbours(JsonNode ingress, ExistingObjects existing) {
        String resource = GatewayPolicy.resource(RouteKind.Ingress);
        Optional<List<JsonNode>> all = existing.list(resource, ExistingObjects.EVERYWHERE);
        if (all.isEmpty()) {
            out.warn(
                    "cannot list the Ingresses of other namespaces. If one serves the same host and has a server-snippet,"
                            + " ingress-nginx ignores either that snippet or this one; ask an administrator to run the command");
        }
        for (JsonNode other :
                all.or(() -> existing.list(resource, policy.namespace())).orElse(List.of())) {
            boolean same = name(other).equals(name(ingress)) && namespace(other).equals(policy.namespace());
            if (!same && mayShareServer(ingress, other)) {
                checkNeighbour(ingress, other);
            }
        }
    }

    private void checkNeighbour(JsonNode ingress, JsonNode other) {
        String subject =
                "Ingress " + namespace(other) + "/" + name(other) + " serves a host of Ingress " + name(ingress);
        String snippet = annotation(other, SERVER);
        String theirs = NginxSnippets.usersPart(snippet);
        String ours = NginxSnippets.usersPart(annotation(ingress, SERVER));
        boolean getsCheck = snippet.contains("@redtier_rejected")
                || (namespace(other).equals(policy.namespace())
                        && policy.names(RouteKind.Ingress).contains(name(other)));
        if (!theirs.isEmpty() && !(getsCheck && theirs.equals(ours))) {
            throw Refusal.because(
                    subject + " and has a server-snippet. ingress-nginx uses only one server-snippet per host",
                    "move that snippet to Ingress " + name(ingress) + ", or " + Refusal.USE_THE_SIDECAR);
        }
        if (theirs.isEmpty() && getsCheck && !ours.isEmpty()) {
            throw Refusal.because(
                    subject + " and needs a server-snippet for the check, which could displace the server-snippet of "
                            + name(ingress),
                    "give both Ingresses the same server-snippet");
        }
        String aliases = annotation(other, "server-alias");
        if (!aliases.isBlank() && !aliases.equals(annotation(ingress, "server-alias"))) {
            out.warn(subject + " and has a server-alias, under which requests are not limited; give Ingress "
                    + name(ingress) + " the same annotation");
        }
    }

    private static boolean mayShareServer(JsonNode one, JsonNode other) {
        String oneClass = ingressClass(one);
        String otherClass = ingressClass(other);
        return (oneClass.isEmpty() || otherClass.isEmpty() || oneClass.equals(otherClass))
                && !annotation(other, "canary").equals("true")
                && !Collections.disjoint(hosts(one), hosts(other));
    }

    /** Returns the class of an Ingress, or an empty string. */
    static String ingressClass(JsonNode ingress) {
        return ingress.at("/spec/ingressClassName")
                .asText(ingress.at("/metadata/annotations/kubernetes.io~1ingress.class")
                        .asText(""));
    }

    private static Set<String> hosts(JsonNode ingress) {
        return hasOnlyDefaultBackend(ingress)
                ? Set.of("")
                : ingress.at("/spec/rules")
                        .valueStream()
                        .map(rule -> rule.path("host").asText(""))
                        .collect(Collectors.toSet());
    }

    private static boolean hasOnlyDefaultBackend(JsonNode ingress) {
        return ingress.at("/spec/rules").isEmpty()
                && ingress.at("/spec/defaultBackend").isObject();
    }

    /** @param pinned whether the API server must reject the patch for another Ingress, or after a change of this one */
    private Map<String, Object> patch(JsonNode ingress, boolean pinned) {
        // Without an auth-url, the controller has ignored the auth-snippet.
        String check = annotation(ingress, "auth-url").isBlank()
                ? ""
                : NginxSnippets.usersPartOfCheck(annotation(ingress, "auth-snippet"));
        Map<String, Object> annotations = map(
                PREFIX + "auth-url",
                checkUrl(),
                PREFIX + "auth-response-headers",
                GatewayPolicy.COUNTED,
                PREFIX + "auth-snippet",
                check + NginxWiring.checkDirectives(policy),
                PREFIX + LOCATION,
                NginxSnippets.usersPart(annotation(ingress, LOCATION)) + NginxWiring.locationDirectives(),
                PREFIX + SERVER,
                NginxSnippets.usersPart(annotation(ingress, SERVER)) + NginxWiring.locations(policy));
        JsonNode metadata = pinned ? ingress.path("metadata") : MissingNode.getInstance();
        Map<String, Object> everyPath =
                map("path", "/", "pathType", "Prefix", "backend", ingress.at("/spec/defaultBackend"));
        return map(
                "metadata",
                map(
                        "name", metadata.path("name").textValue(),
                        "resourceVersion", metadata.path("resourceVersion").textValue(),
                        "annotations", annotations),
                "spec",
                hasOnlyDefaultBackend(ingress)
                        ? map("rules", List.of(map("http", map("paths", List.of(everyPath)))))
                        : null);
    }

    private static String annotation(JsonNode ingress, String key) {
        return ingress.at("/metadata/annotations").path(PREFIX + key).asText("");
    }
}
