package io.redtier.compiler.routes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RouteKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Host names that a gateway serves although they are not in the route's rules or the Gateway's listeners. */
class AdditionalHostsTest {

    private static List<List<String>> hosts(RouteKind kind, String yaml) {
        return RouteReader.read(
                        kind,
                        Serialization.unmarshal(yaml, JsonNode.class),
                        (namespace, name) -> MissingNode.getInstance())
                .entries()
                .stream()
                .map(Route.Entry::hosts)
                .toList();
    }

    private static List<List<String>> withAlias(String alias) {
        return hosts(RouteKind.Ingress, """
                metadata: {annotations: {nginx.ingress.kubernetes.io/server-alias: '%s'}}
                spec: {rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix}]}}]}
                """.formatted(alias));
    }

    @Test
    void anIngressMatchesItsServerAliases() {
        assertThat(withAlias("WWW.shop.example, *.shop.test,,.shop.net"))
                .containsExactly(List.of("shop.example", "www.shop.example", "*.shop.test", "shop.net", "*.shop.net"));
    }

    @Test
    void anAliasThatIsAPatternMatchesAllHosts() {
        assertThat(withAlias("~^shop[0-9]+$")).containsExactly(List.of("shop.example"), List.of());
        assertThat(withAlias("shop.*")).containsExactly(List.of("shop.example"), List.of());
    }

    @Test
    void aGatewayThatAllowsListenerSetsMatchesAllHosts() {
        String gateway = """
                spec:
                  listeners: [{protocol: HTTP, hostname: shop.example}]
                  allowedListeners: {namespaces: {from: %s}}
                """;

        assertThat(hosts(RouteKind.Gateway, gateway.formatted("None"))).containsExactly(List.of("shop.example"));
        assertThat(hosts(RouteKind.Gateway, gateway.formatted("Same"))).containsExactly(List.of());
    }
}
