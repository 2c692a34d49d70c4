package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.EdgePolicy.parse;
import static io.redtier.kubectl.gateway.Printed.examples;
import static io.redtier.kubectl.gateway.Printed.existing;
import static io.redtier.kubectl.gateway.Printed.objects;
import static io.redtier.kubectl.gateway.Printed.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvoyGatewayWiringTest {

    private static final String ROUTE = route("shop", "shop", "{namespace: infra, name: public}");
    private static final String GATEWAY = "{kind: Gateway, metadata: {namespace: infra, name: public, labels: {a: b}}}";
    private static final String ON_GATEWAY = "targetRefs: [{kind: Gateway, name: public}], ";
    private static final String ON_ROUTE = "targetRefs: [{kind: HTTPRoute, name: shop}], ";
    private static final String LOGIN = "extAuth: {grpc: {backendRefs: [{name: login}]}}";

    private final EdgePolicy edge = EdgePolicy.plain("shop");

    private static String route(String namespace, String name, String parent) {
        return "{kind: HTTPRoute, metadata: {namespace: %s, name: %s}, spec: {parentRefs: [%s]}}"
                .formatted(namespace, name, parent);
    }

    private static String security(String namespace, String name, String spec) {
        return "{kind: SecurityPolicy, metadata: {namespace: %s, name: %s}, spec: {%s}}"
                .formatted(namespace, name, spec);
    }

    private Wiring print(String... objects) {
        return EnvoyGatewayWiring.of(edge.read(), existing(objects));
    }

    private Wiring printForGateway(String... objects) {
        return EnvoyGatewayWiring.of(edge.read(edge.yaml().replace("HTTPRoute", "Gateway")), existing(objects));
    }

    @Test
    void aPolicyOnARouteMergesWithTheLoginOfItsGateway() {
        Wiring wiring = print(ROUTE, GATEWAY, security("infra", "sso", ON_GATEWAY + "oidc: {}"));

        assertThat(objects(wiring).get(0).at("/spec/mergeType").asText()).isEqualTo("StrategicMerge");
        assertThat(wiring.warnings()).isEmpty();
    }

    @Test
    void printsNothingThatWouldReplaceAnExternalLogin() {
        String selected = "targetSelectors: [{kind: Gateway, matchLabels: {a: b}}], ";
        for (String login : List.of(
                security("shop", "sso", ON_ROUTE + LOGIN),
                security("shop", "redtier-edge", ON_ROUTE + LOGIN),
                security("infra", "sso", ON_GATEWAY + LOGIN),
                security("infra", "sso", selected + LOGIN))) {
            assertThatThrownBy(() -> print(ROUTE, GATEWAY, login)).hasMessageContaining("would replace that login");
        }
        assertThat(objects(print(ROUTE, GATEWAY, security("infra", "sso", selected.replace("b}", "c}") + LOGIN))))
                .hasSize(1);

        String set = "{kind: ListenerSet, metadata: {namespace: shop, name: set},"
                + " spec: {parentRef: {namespace: infra, name: public}}}";
        assertThatThrownBy(() -> print(
                        route("shop", "shop", "{kind: ListenerSet, name: set}"),
                        set,
                        security("infra", "sso", ON_GATEWAY + LOGIN)))
                .hasMessageContaining("SecurityPolicy infra/sso");
    }

    @Test
    void extendsTheRoutesOwnPolicyInsteadOfCompetingWithIt() {
        Wiring wiring = print(ROUTE, security("shop", "jwt", ON_ROUTE + "jwt: {}"));

        assertThat(objects(wiring)).isEmpty();
        assertThat(examples(wiring).at("/spec/extAuth/http/path").asText()).isEqualTo("/check/ext-authz");
        assertThat(wiring.warnings())
                .singleElement()
                .asString()
                .contains("SecurityPolicy shop/jwt are not limited until");
    }

    @Test
    void replacesItsOwnEarlierOutput() {
        JsonNode earlier = objects(print(ROUTE)).get(0);

        assertThat(objects(print(ROUTE, earlier.toString()))).containsExactly(earlier);
    }

    @Test
    void aPolicyOnAGatewayCoversTheRoutesThatDoNotInheritIt() {
        String parent = "{namespace: shop, name: shop}";
        Wiring wiring = printForGateway(
                "{kind: ListenerSet, metadata: {namespace: blog, name: set}, spec: {parentRef: " + parent + "}}",
                route("blog", "shop", "{kind: ListenerSet, name: set}"),
                security("blog", "cors", ON_ROUTE + "cors: {}"),
                route("wiki", "shop", parent),
                security("wiki", "merged", ON_ROUTE + "mergeType: JSONMerge, cors: {}"),
                route("admin", "shop", parent),
                security("admin", "sso", ON_ROUTE + LOGIN));

        assertThat(unwrapped(wiring))
                .contains("Add this to SecurityPolicy blog/cors", "HTTPRoute admin/shop is not limited")
                .doesNotContain("wiki", "Add this to SecurityPolicy admin");
        assertThat(examples(wiring).at("/spec/extAuth/http/backendRefs"))
                .isEqualTo(parse("[{name: redtier-ratelimit, namespace: shop, port: 8080}]"));
        List<JsonNode> objects = objects(wiring);
        assertThat(objects.get(0).at("/spec/from"))
                .isEqualTo(parse("[{group: gateway.envoyproxy.io, kind: SecurityPolicy, namespace: blog}]"));
        assertThat(objects.get(1).path("spec").has("mergeType")).isFalse();
    }

    @Test
    void warnsIfEnvoyDoesNotAppendTheClientAddress() {
        for (String detection :
                List.of("customHeader: {name: X-Ip}", "xForwardedFor: {disableXForwardedForAppend: true}")) {
            String traffic = security("infra", "ip", ON_GATEWAY + "clientIPDetection: {" + detection + "}")
                    .replace("SecurityPolicy", "ClientTrafficPolicy");

            assertThat(print(ROUTE, traffic).warnings())
                    .singleElement()
                    .asString()
                    .contains("a client can choose");
        }
    }

    @Test
    void warnsIfItCannotReadTheNamespaceOfTheGateway() {
        ExistingObjects own = (resource, namespace) ->
                (namespace.equals("shop") ? existing(ROUTE) : Printed.FORBIDDEN).list(resource, namespace);

        assertThat(EnvoyGatewayWiring.of(edge.read(), own).warnings())
                .anyMatch(warning -> warning.contains("cannot list the SecurityPolicies of namespace infra"));
    }
}
