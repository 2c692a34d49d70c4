package io.redtier.compiler.routes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RouteKind;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.RouteEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Policies that target one rule of a route, or one listener of a Gateway. */
class SectionsTest {

    private static final Route ROUTE = read(RouteKind.HTTPRoute, """
            metadata: {namespace: shop, name: shop}
            spec:
              parentRefs: [{name: edge, namespace: infra}]
              hostnames: [shop.example]
              rules:
                - {name: api, matches: [{path: {value: /api}}]}
                - {matches: [{path: {value: /api/health}}]}
            """);

    private static final Route GATEWAY = read(RouteKind.Gateway, """
            metadata: {namespace: shop, name: edge}
            spec:
              listeners:
                - {name: tenants, port: 443, protocol: HTTPS, hostname: '*.example'}
                - {name: admin, port: 443, protocol: HTTPS, hostname: admin.example}
                - {name: plain, port: 80, protocol: HTTP, hostname: www.example}
                - {name: database, port: 5432, protocol: TCP}
            """);

    private static final NamespaceRoutes KNOWN =
            new NamespaceRoutes("shop", Map.of(ROUTE.ref(), ROUTE, GATEWAY.ref(), GATEWAY), Map.of());

    private static Route read(RouteKind kind, String yaml) {
        return RouteReader.read(
                kind, Serialization.unmarshal(yaml, JsonNode.class), (namespace, name) -> MissingNode.getInstance());
    }

    private static List<String> table(Route route, String section) {
        Attachment attachment = new Attachment(
                List.of(route.ref().withSection(section)), Optional.empty(), GatewayEntry.Policy.DEFAULT);
        return RouteTables.build(Map.of("shop/p", attachment), KNOWN, null).routes().stream()
                .map(entry -> entry.name() + " " + entry.group() + " " + entry.hosts() + " "
                        + entry.matches().stream().map(RouteEntry.Match::path).toList() + " " + entry.policies())
                .toList();
    }

    @Test
    void aRuleCompetesWithTheOtherRulesOfItsRoute() {
        assertThat(table(ROUTE, "api"))
                .containsExactly(
                        "HTTPRoute/shop Gateway/infra/edge [shop.example] [/api, /api/health] []",
                        "HTTPRoute/shop/api Gateway/infra/edge [shop.example] [/api] [shop/p]");
    }

    @Test
    void aListenerCompetesOnlyWithListenersOfItsPort() {
        assertThat(table(GATEWAY, "tenants"))
                .containsExactly(
                        "Gateway/edge/admin Listeners/Gateway/edge:443 [admin.example] [] []",
                        "Gateway/edge/tenants Listeners/Gateway/edge:443 [*.example] [] [shop/p]");
    }

    @Test
    void aMissingSectionLimitsNothingAndIsReported() {
        assertThat(table(ROUTE, "orders")).isEmpty();
        assertThat(KNOWN.notFound(ROUTE.ref().withSection("orders")))
                .hasValue("HTTPRoute shop has no rule named orders; add it, or correct sectionName");
        assertThat(KNOWN.notFound(GATEWAY.ref().withSection("database")).orElseThrow())
                .contains("has no HTTP or HTTPS listener named database");
    }

    @Test
    void aGatewayIsItsOwnAncestor() {
        assertThat(KNOWN.ancestors(GATEWAY.ref().withSection("admin")))
                .containsExactly(new Ancestor(RouteKind.GATEWAY_API, "Gateway", "shop", "edge", "admin"));
    }
}
