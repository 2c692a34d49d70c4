package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.EdgePolicy.parse;
import static io.redtier.kubectl.gateway.Printed.existing;
import static io.redtier.kubectl.gateway.Printed.objects;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressNginxWiringTest {

    private static final String PREFIX = "nginx.ingress.kubernetes.io/";

    private final EdgePolicy edge = EdgePolicy.plain("shop");

    private static ObjectNode ingress(String name, String... annotations) {
        ObjectNode ingress = (ObjectNode) parse("{kind: Ingress, metadata: {namespace: shop, name: " + name
                + ", resourceVersion: '7'}, spec: {rules: [{host: shop.test}]}}");
        for (int i = 0; i < annotations.length; i += 2) {
            ingress.withObject("/metadata/annotations").put(PREFIX + annotations[i], annotations[i + 1]);
        }
        return ingress;
    }

    private static JsonNode controller(String data) {
        return parse("{kind: ConfigMap, metadata: {namespace: ingress, name: nginx},"
                + " data: {allow-snippet-annotations: 'true', " + data + "}}");
    }

    private Wiring print(JsonNode... objects) {
        return IngressNginxWiring.of(edge.read(), existing(List.of(objects)), null);
    }

    private static String annotation(Wiring wiring, String key) {
        return objects(wiring)
                .get(0)
                .at("/metadata/annotations")
                .path(PREFIX + key)
                .asText();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth-url              | https://login.example/oauth2/auth  | would replace the login
            auth-signin           | https://login.example/oauth2/start | would replace the login
            satisfy               | any                                | would bypass the login
            canary                | true                               | target the main Ingress
            configuration-snippet | allow 10.0.0.0/8; satisfy  any;    | satisfy  any
            configuration-snippet | error_page 401 403 = @login;       | error_page 401 403
            server-snippet        | auth_request /login;               | auth_request
            """)
    void printsNothingThatWouldRemoveOrBypassALogin(String key, String value, String message) {
        assertThatThrownBy(() -> print(ingress("shop", key, value))).hasMessageContainingAll("Ingress shop", message);
    }

    @Test
    void keepsTheSnippetsAndPrintsTheSamePatchOnceItIsApplied() {
        ObjectNode ingress = ingress(
                "shop",
                "auth-type",
                "basic",
                "configuration-snippet",
                "allow 10.0.0.0/8; deny all; # office",
                "server-snippet",
                "location /internal {\n    deny all;\n}\n");

        Wiring wiring = print(ingress, controller(""));

        assertThat(wiring.warnings()).isEmpty();
        assertThat(annotation(wiring, "configuration-snippet"))
                .startsWith("allow 10.0.0.0/8; deny all; # office\nerror_page 403");
        assertThat(annotation(wiring, "server-snippet"))
                .startsWith("location /internal {\n    deny all;\n}\nlocation @redtier_unavailable");
        JsonNode metadata = objects(wiring).get(0).path("metadata");
        assertThat(metadata.path("resourceVersion").textValue()).isEqualTo("7");

        ingress.withObject("/metadata/annotations").setAll((ObjectNode) metadata.path("annotations"));
        assertThat(print(ingress, controller(""))).isEqualTo(wiring);
    }

    @Test
    void keepsTheControllersGlobalLogin() {
        JsonNode controller = controller("global-auth-url: 'https://login.example'");

        assertThatThrownBy(() -> print(ingress("shop"), controller)).hasMessageContaining("global-auth-url");
        assertThat(print(ingress("shop", "enable-global-auth", "false"), controller)
                        .warnings())
                .isEmpty();
    }

    @Test
    void warnsAboutWhatItCannotRead() {
        assertThat(Printed.unwrapped(
                        IngressNginxWiring.of(edge.read(), (resource, namespace) -> Optional.empty(), null)))
                .contains("WARNING: cannot read Ingress shop", "removes a login", "global-auth-url");
    }

    @Test
    void warnsIfTheControllerLetsClientsChooseTheirAddress() {
        assertThat(print(ingress("shop"), controller("use-forwarded-headers: 'true'"))
                        .warnings())
                .singleElement()
                .asString()
                .contains("every client can choose");
        assertThat(print(ingress("shop"), controller("enable-real-ip: 'true', proxy-real-ip-cidr: 10.0.0.0/8"))
                        .warnings())
                .isEmpty();
    }

    @Test
    void doesNotDisplaceTheServerSnippetOfAnotherIngressOfTheHost() {
        ObjectNode other = ingress("admin", "server-snippet", "location /admin { deny all; }");
        other.withObject("/metadata").put("namespace", "ops");

        assertThatThrownBy(() -> print(ingress("shop"), other)).hasMessageContaining("Ingress ops/admin serves a host");
        assertThat(print(ingress("shop"), ingress("admin", "server-alias", "www.shop.test"), controller(""))
                        .warnings())
                .singleElement()
                .asString()
                .contains("server-alias");
    }

    @Test
    void printsOnePatchAtATimeForIngressesThatDiffer() {
        GatewayPolicy policy = edge.read(edge.yaml()
                .replace(
                        "gateway.networking.k8s.io, kind: HTTPRoute, name: shop",
                        "networking.k8s.io, kind: Ingress, name: b"));
        ExistingObjects differing =
                existing(List.of(ingress("shop"), ingress("b", "configuration-snippet", "deny all;")));

        assertThatThrownBy(() -> IngressNginxWiring.of(policy, differing, null)).hasMessageContaining("--ingress NAME");
        assertThat(annotation(IngressNginxWiring.of(policy, differing, "b"), "configuration-snippet"))
                .startsWith("deny all;");
        assertThat(objects(IngressNginxWiring.of(policy, existing(List.of(ingress("shop"), ingress("b"))), null))
                        .get(0)
                        .path("metadata")
                        .has("name"))
                .isFalse();
    }

    @Test
    void addsARuleToAnIngressWithOnlyADefaultBackend() {
        ObjectNode ingress = ingress("shop");
        JsonNode backend = parse("service: {name: shop, port: {number: 80}}");
        ingress.putObject("spec").set("defaultBackend", backend);

        assertThat(objects(print(ingress)).get(0).at("/spec/rules/0/http/paths/0/backend"))
                .isEqualTo(backend);
        assertThat(objects(print(ingress("shop"))).get(0).has("spec")).isFalse();
    }
}
