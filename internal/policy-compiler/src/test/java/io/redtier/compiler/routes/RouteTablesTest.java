package io.redtier.compiler.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RouteKind;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTablesTest {

    private static final String GATEWAY = """
            spec:
              listeners:
              - {name: shop, protocol: HTTPS, port: 443, hostname: "*.shop.example"}
              - {name: blog, protocol: HTTP, port: 80, hostname: blog.example}
              - {name: database, protocol: TCP, port: 5432}
            """;

    @Test
    void anHttpRouteHasOneEntryPerParentWithAllItsMatches() {
        List<RouteEntry> entries = table(route(RouteKind.HTTPRoute, "api", """
                spec:
                  parentRefs: [{name: edge, namespace: infra, sectionName: shop}, {name: inner}]
                  hostnames: [api.shop.example]
                  rules:
                  - matches:
                    - {path: {type: Exact, value: /login}, method: POST}
                    - headers: [{name: X-Canary, value: "1"}]
                      queryParams: [{name: v, type: RegularExpression, value: "[0-9]+"}]
                  - backendRefs: [{name: shop}]
                """));

        assertThat(entries)
                .extracting(RouteEntry::group)
                .containsExactly("Gateway/infra/edge/shop", "Gateway/shop/inner");
        assertThat(entries).allSatisfy(entry -> {
            assertThat(entry.hosts()).containsExactly("api.shop.example");
            assertThat(entry.policies()).containsExactly("shop/edge");
            assertThat(entry.matches())
                    .containsExactly(
                            new Match(MatchType.Exact, "/login", "POST", List.of(), List.of()),
                            new Match(
                                    MatchType.Prefix,
                                    "/",
                                    null,
                                    List.of(new ValueMatch("X-Canary", MatchType.Exact, "1")),
                                    List.of(new ValueMatch("v", MatchType.Regex, "[0-9]+"))),
                            Match.ofPath(MatchType.Prefix, "/"));
        });
    }

    @Test
    void aRouteWithoutHostNamesInheritsThoseOfItsListeners() {
        assertThat(table(route(RouteKind.HTTPRoute, "api", """
                        spec:
                          parentRefs: [{name: edge, sectionName: shop}, {name: edge, port: 80}, {name: unknown}]
                        """)))
                .extracting(RouteEntry::hosts)
                .containsExactly(List.of("*.shop.example"), List.of("blog.example"), List.of());
    }

    @Test
    void aGatewayMatchesTheHostsOfItsHttpListeners() {
        assertThat(table(route(RouteKind.Gateway, "edge", GATEWAY)))
                .extracting(RouteEntry::hosts, RouteEntry::matches)
                .containsExactly(tuple(List.of("*.shop.example", "blog.example"), List.of()));
        assertThat(table(route(RouteKind.Gateway, "edge", GATEWAY + "  - {name: any, protocol: HTTP, port: 8080}")))
                .extracting(RouteEntry::hosts)
                .containsExactly(List.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "service: shop.Cart, method: Add; Exact; /shop.Cart/Add",
                "service: shop.Cart; Prefix; /shop.Cart",
                "method: Add; Regex; ^/[^/]+/Add$",
                "type: RegularExpression, service: \"^a|b$\"; Regex; /(?:a|b)/[^/]+"
            })
    void aGrpcMethodIsAPath(String method, MatchType type, String path) {
        assertThat(table(
                        route(RouteKind.GRPCRoute, "cart", "spec: {rules: [{matches: [{method: {" + method + "}}]}]}")))
                .flatExtracting(RouteEntry::matches)
                .containsExactly(Match.ofPath(type, path));
    }

    @Test
    void anIngressKeepsThePathsOfEachHostApart() {
        assertThat(table(route(RouteKind.Ingress, "shop", """
                        spec:
                          ingressClassName: nginx
                          defaultBackend: {service: {name: shop}}
                          rules:
                          - {host: a.example, http: {paths: [{path: /api, pathType: Prefix}]}}
                          - {host: b.example, http: {paths: [{path: /, pathType: Exact}]}}
                        """)))
                .extracting(RouteEntry::group, RouteEntry::hosts, RouteEntry::matches)
                .containsExactly(
                        tuple(
                                "IngressClass/nginx",
                                List.of("a.example"),
                                List.of(Match.ofPath(MatchType.Prefix, "/api"))),
                        tuple("IngressClass/nginx", List.of("b.example"), List.of(Match.ofPath(MatchType.Exact, "/"))),
                        tuple("IngressClass/nginx", List.of(), List.of()));
    }

    @ParameterizedTest
    @CsvSource({"/api, /apiary", "/api/*, /api/orders", "/api(/|$)(.*), /API/orders"})
    void anImplementationSpecificPathMatchesWhatAnyControllerWouldRoute(String path, String request) {
        Match match = table(route(
                        RouteKind.Ingress,
                        "shop",
                        "spec: {rules: [{http: {paths: [{path: '" + path + "', pathType: ImplementationSpecific}]}}]}"))
                .get(0)
                .matches()
                .get(0);

        assertThat(match.pathType()).isEqualTo(MatchType.Regex);
        assertThat(Pattern.compile(match.path()).asPredicate()).accepts(request).rejects("/other/api");
    }

    @Test
    void listsOnlyUntargetedRoutesThatCanTakeRequestsAway() {
        String spec = "spec: {parentRefs: [{name: %s}], hostnames: ['%s']}\n";

        assertThat(table(
                        route(RouteKind.HTTPRoute, "all", spec.formatted("edge", "*.shop.example")),
                        route(RouteKind.HTTPRoute, "images", spec.formatted("edge", "img.eu.shop.example")),
                        route(RouteKind.HTTPRoute, "other-host", spec.formatted("edge", "blog.example")),
                        route(RouteKind.HTTPRoute, "other-gateway", spec.formatted("inner", "img.shop.example")),
                        route(RouteKind.HTTPRoute, "rejected", spec.formatted("edge", "a.shop.example") + """
                                status:
                                  parents: [{parentRef: {name: edge}, conditions: [{type: Accepted, status: "False"}]}]
                                """)))
                .extracting(RouteEntry::name, RouteEntry::policies)
                .containsExactly(tuple("HTTPRoute/all", List.of("shop/edge")), tuple("HTTPRoute/images", List.of()));
    }

    private static Route route(RouteKind kind, String name, String yaml) {
        return RouteReader.read(
                kind,
                json("metadata: {namespace: shop, name: " + name + "}\n" + yaml),
                (namespace, gateway) ->
                        namespace.equals("shop") && gateway.equals("edge") ? json(GATEWAY) : MissingNode.getInstance());
    }

    private static JsonNode json(String yaml) {
        return Serialization.unmarshal(yaml, JsonNode.class);
    }

    /** Returns the routes that the service reads from its document when a policy targets the first route. */
    private static List<RouteEntry> table(Route... routes) {
        GatewayEntry table = RouteTables.build(
                Map.of(
                        "shop/edge",
                        new Attachment(List.of(routes[0].ref()), Optional.empty(), GatewayEntry.Policy.DEFAULT)),
                new NamespaceRoutes(
                        "shop", Stream.of(routes).collect(Collectors.toMap(Route::ref, route -> route)), Map.of()),
                null);
        PolicyDocument document = PolicyDocument.of(
                        RateLimitService.workload("shop"), Map.of(), Map.of(), Map.of(), Map.of())
                .withGateway(table);
        return PolicyDocuments.read(PolicyDocuments.write(document)).gateway().routes();
    }
}
