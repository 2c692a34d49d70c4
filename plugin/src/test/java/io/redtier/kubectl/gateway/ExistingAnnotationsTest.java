package io.redtier.kubectl.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.crds.policy.RouteKind;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Annotations of ingress-nginx that resemble the printed ones, or that spell a directive in an unusual way. */
class ExistingAnnotationsTest {

    private static final ServiceAddress SERVICE = new ServiceAddress("redtier-ratelimit.shop.svc", 8080);
    private static final GatewayPolicy POLICY = new GatewayPolicy(
            "shop",
            "edge",
            List.of(new GatewayPolicy.Target(RouteKind.Ingress, "admin")),
            List.of("admin.example"),
            List.of(),
            SERVICE,
            SERVICE,
            new CheckedRequests(List.of(), List.of(429), List.of(), 5),
            FailureMode.requested(true),
            FailureMode.requested(true));

    @Test
    void refusesALoginWithThePathOfTheCheck() {
        assertRefused("auth-url", "https://login.example/check/auth-request", "configures a login");
    }

    @Test
    void refusesSatisfyAnyInUpperCase() {
        assertRefused("configuration-snippet", "satisfy ANY;", "satisfy ANY");
    }

    @Test
    void refusesSatisfyAnyAroundAComment() {
        assertRefused("configuration-snippet", "satisfy # office or password\n any;", "has the directive");
    }

    @Test
    void refusesToRemoveADirectiveFromAPrintedLocation() {
        String edited = NginxWiring.locations(POLICY).replace("types {}", "types {}\n    add_header Vary Origin;");
        assertRefused("server-snippet", edited, "@redtier_rejected");
    }

    @Test
    void refusesToRemoveALocationAfterAChangedClosingBrace() {
        String edited = NginxWiring.locations(POLICY).strip() + " # end\nlocation /admin {\n    deny all;\n}\n";
        assertRefused("server-snippet", edited, "@redtier_rejected");
    }

    @Test
    void recognizesThePrintedLocationsOfBothFailureModes() {
        for (boolean allows : List.of(true, false)) {
            String printed = NginxWiring.locations(POLICY.withFailure(FailureMode.requested(allows)));
            assertThat(NginxSnippets.usersPart("deny all;\n" + printed)).isEqualTo("deny all;\n");
        }
    }

    private static void assertRefused(String annotation, String value, String message) {
        Map<String, String> annotations = Map.of("nginx.ingress.kubernetes.io/" + annotation, value);
        JsonNode ingress = new ObjectMapper()
                .valueToTree(
                        Map.of("metadata", Map.of("name", "admin", "namespace", "shop", "annotations", annotations)));
        ExistingObjects existing = (resource, namespace) -> Optional.of(List.of(ingress));
        assertThatThrownBy(() -> IngressNginxWiring.of(POLICY, existing, null))
                .isInstanceOf(PluginFailure.class)
                .hasMessageContaining(message);
    }
}
