package io.redtier.compiler.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.crds.policy.RouteKind;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Reads the HTTPRoutes, GRPCRoutes and Gateways of Gateway API v1. Applies the API's defaults to absent fields. */
final class GatewayApiRoutes {

    private static final String REGULAR_EXPRESSION = "RegularExpression";
    private static final String SEGMENT = "[^/]+";
    private static final Match EVERY_PATH = Match.ofPath(MatchType.Prefix, "/");

    private GatewayApiRoutes() {}

    /** Returns a Gateway, which competes with no route. Its listeners compete with each other if they share a port. */
    static Route ofGateway(RouteRef ref, JsonNode gateway) {
        // ListenerSets inherit the Gateway's policies and can add any host name, which may belong to another tenant.
        boolean closed = gateway.at("/spec/allowedListeners/namespaces/from")
                .asText("None")
                .equals("None");
        List<String> hosts = closed ? listenerHosts(gateway, MissingNode.getInstance()) : List.of();
        List<Route> listeners = httpListeners(gateway)
                .filter(listener -> listener.hasNonNull("name"))
                .map(listener -> new Route(
                        ref.withSection(listener.get("name").asText()),
                        List.of(new Route.Entry(
                                "Listeners/" + ref.text() + ":"
                                        + listener.path("port").asText(),
                                listener.hasNonNull("hostname")
                                        ? List.of(listener.get("hostname").asText())
                                        : List.of(),
                                List.of(),
                                false))))
                .toList();
        return new Route(
                ref, List.of(new Route.Entry("All/" + ref.text(), hosts, List.of(), false)), listeners, List.of());
    }

    /** Returns an HTTPRoute or GRPCRoute. A named rule has the hosts of its route, and only its own matches. */
    static Route ofRoute(
            RouteRef ref, String namespace, JsonNode route, BiFunction<String, String, JsonNode> gateways) {
        List<Route.Entry> entries = entries(ref, namespace, route, gateways);
        List<Route> rules = route.at("/spec/rules")
                .valueStream()
                .filter(rule -> rule.hasNonNull("name"))
                .map(rule -> new Route(
                        ref.withSection(rule.get("name").asText()),
                        entries.stream()
                                .map(entry -> new Route.Entry(
                                        entry.group(),
                                        entry.hosts(),
                                        matches(ref.kind(), Stream.of(rule)),
                                        entry.rejected()))
                                .toList()))
                .toList();
        List<Ancestor> parents = route.at("/spec/parentRefs")
                .valueStream()
                .map(parent -> new Ancestor(
                        parent.path("group").asText(RouteKind.GATEWAY_API),
                        parent.path("kind").asText("Gateway"),
                        parent.path("namespace").asText(namespace),
                        parent.path("name").asText(),
                        parent.path("sectionName").asText("")))
                .toList();
        return new Route(ref, entries, rules, parents);
    }

    /** Returns one entry for each parent of an HTTPRoute or GRPCRoute. */
    private static List<Route.Entry> entries(
            RouteRef ref, String namespace, JsonNode route, BiFunction<String, String, JsonNode> gateways) {
        List<String> hosts =
                route.at("/spec/hostnames").valueStream().map(JsonNode::asText).toList();
        List<Match> matches = matches(ref.kind(), route.at("/spec/rules").valueStream());
        List<Route.Entry> entries = new ArrayList<>();
        List<Route.Entry> withheld = new ArrayList<>();
        for (JsonNode parent : route.at("/spec/parentRefs")) {
            String group = group(parent, namespace);
            boolean rejected = isRejected(route, group, namespace);
            if (hosts.isEmpty()
                    && rejected
                    && !parent.path("namespace").asText(namespace).equals(namespace)) {
                // The host names belong to another tenant. An entry without hosts would widen the route's other
                // entries.
                withheld.add(new Route.Entry(group, List.of(), matches, true));
                continue;
            }
            JsonNode gateway = hosts.isEmpty() && group.startsWith("Gateway/")
                    ? gateways.apply(
                            parent.path("namespace").asText(namespace),
                            parent.path("name").asText())
                    : MissingNode.getInstance();
            entries.add(new Route.Entry(
                    group, hosts.isEmpty() ? listenerHosts(gateway, parent) : hosts, matches, rejected));
        }
        if (entries.isEmpty()) {
            entries.addAll(withheld);
        }
        return entries.isEmpty()
                ? List.of(new Route.Entry("Unattached/" + ref.text(), hosts, matches, false))
                : entries;
    }

    /** Routes compete only if they name the same listeners. Otherwise a route could hide one of another listener. */
    private static String group(JsonNode parent, String namespace) {
        return parent.path("kind").asText("Gateway") + "/"
                + parent.path("namespace").asText(namespace) + "/"
                + parent.path("name").asText()
                + (parent.hasNonNull("sectionName")
                        ? "/" + parent.get("sectionName").asText()
                        : "")
                + (parent.hasNonNull("port") ? ":" + parent.get("port").asText() : "");
    }

    private static boolean isRejected(JsonNode route, String group, String namespace) {
        return route.at("/status/parents")
                .valueStream()
                .filter(status -> group.equals(group(status.path("parentRef"), namespace)))
                .flatMap(status -> status.path("conditions").valueStream())
                .anyMatch(condition -> condition.path("type").asText().equals("Accepted")
                        && condition.path("status").asText().equals("False"));
    }

    /** Returns the host names of the HTTP listeners that a parent reference selects; empty for all hosts. */
    private static List<String> listenerHosts(JsonNode gateway, JsonNode parent) {
        List<String> hosts = httpListeners(gateway)
                .filter(listener -> selects(parent.path("sectionName"), listener.path("name"))
                        && selects(parent.path("port"), listener.path("port")))
                .map(listener -> listener.path("hostname").asText(""))
                .distinct()
                .toList();
        return hosts.contains("") ? List.of() : hosts;
    }

    private static Stream<JsonNode> httpListeners(JsonNode gateway) {
        return gateway.at("/spec/listeners").valueStream().filter(listener -> !List.of("TCP", "UDP", "TLS")
                .contains(listener.path("protocol").asText()));
    }

    private static boolean selects(JsonNode wanted, JsonNode actual) {
        return wanted.isMissingNode() || wanted.asText().equals(actual.asText());
    }

    private static List<Match> matches(RouteKind kind, Stream<JsonNode> rules) {
        return rules.map(rule -> rule.path("matches"))
                .flatMap(matches -> matches.isEmpty()
                        ? Stream.of(EVERY_PATH)
                        : matches.valueStream().map(match -> kind == RouteKind.GRPCRoute ? grpc(match) : http(match)))
                .distinct()
                .toList();
    }

    private static Match http(JsonNode match) {
        MatchType type =
                switch (match.at("/path/type").asText()) {
                    case "Exact" -> MatchType.Exact;
                    case REGULAR_EXPRESSION -> MatchType.Regex;
                    default -> MatchType.Prefix;
                };
        String path = match.at("/path/value").asText("");
        return new Match(
                type,
                path.isEmpty() ? "/" : path,
                match.path("method").asText(null),
                values(match.path("headers")),
                values(match.path("queryParams")));
    }

    /** A gRPC call is a request for the path {@code /<service>/<method>}. */
    private static Match grpc(JsonNode match) {
        String service = match.at("/method/service").asText("");
        String method = match.at("/method/method").asText("");
        Match path;
        if (match.at("/method/type").asText().equals(REGULAR_EXPRESSION)) {
            path = Match.ofPath(MatchType.Regex, "/" + segment(service) + "/" + segment(method));
        } else if (method.isEmpty()) {
            path = Match.ofPath(MatchType.Prefix, "/" + service);
        } else if (service.isEmpty()) {
            // The API allows only letters, digits and underscores in the name of a method.
            path = Match.ofPath(MatchType.Regex, "^/" + SEGMENT + "/" + method + "$");
        } else {
            path = Match.ofPath(MatchType.Exact, "/" + service + "/" + method);
        }
        return new Match(path.pathType(), path.path(), null, values(match.path("headers")), List.of());
    }

    /** Returns an expression for one path segment. Anchors of the whole name could never match inside a path. */
    private static String segment(String expression) {
        String inner = expression.replaceFirst("^\\^", "").replaceFirst("(?<!\\\\)\\$$", "");
        return inner.isEmpty() ? SEGMENT : "(?:" + inner + ")";
    }

    private static List<ValueMatch> values(JsonNode matches) {
        return matches.valueStream()
                .filter(match -> !match.path("name").asText("").isBlank())
                .map(match -> new ValueMatch(
                        match.path("name").asText(),
                        match.path("type").asText().equals(REGULAR_EXPRESSION) ? MatchType.Regex : MatchType.Exact,
                        match.path("value").asText("")))
                .toList();
    }
}
