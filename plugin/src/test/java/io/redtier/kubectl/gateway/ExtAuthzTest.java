package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Printed.examples;
import static io.redtier.kubectl.gateway.Printed.existing;
import static io.redtier.kubectl.gateway.Printed.objects;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.gateway.EdgePolicy.Limit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Envoy takes a failed check with the content type of gRPC for a success, so a check that fails closed must not have one. */
class ExtAuthzTest {
    private static final String ROUTE = "{kind: HTTPRoute, metadata: {namespace: shop, name: shop}}";

    private final EdgePolicy edge = EdgePolicy.plain("shop");

    enum Envoy {
        ENVOY_GATEWAY,
        ISTIO;

        Wiring print(GatewayPolicy policy) {
            return this == ISTIO
                    ? IstioWiring.of(policy, existing(), false)
                    : EnvoyGatewayWiring.of(policy, existing(ROUTE));
        }

        List<String> checkedHeaders(GatewayPolicy policy) {
            JsonNode names = this == ISTIO
                    ? examples(print(policy)).findValue("includeRequestHeadersInCheck")
                    : objects(print(policy)).get(0).findValue("headersToExtAuth");
            return names.valueStream().map(JsonNode::asText).toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    void passesTheContentTypeOnlyIfItFailsOpen(Envoy envoy) {
        assertThat(envoy.checkedHeaders(edge.read())).contains("content-type");

        for (GatewayPolicy closed : List.of(
                edge.read().withFailure(FailureMode.requested(false)),
                with(new Limit().denying()),
                with(new Limit().rejectingWith(503)))) {
            assertThat(envoy.checkedHeaders(closed))
                    .containsExactly("access-control-request-method", "origin", "x-forwarded-for");
            assertThat(envoy.print(closed).warnings()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void keepsAContentTypeThatALimitReadsAndWarnsIfItFailsClosed(Envoy envoy) {
        GatewayPolicy closed = with(new Limit().denying().byHeader("Content-Type"));

        assertThat(envoy.checkedHeaders(closed)).contains("content-type");
        assertThat(envoy.print(closed).warnings())
                .singleElement()
                .asString()
                .contains("reads the header Content-Type", "application/grpc");
        assertThat(envoy.print(with(new Limit().byHeader("Content-Type"))).warnings())
                .isEmpty();
    }

    @Test
    void warnsOfAUsersSecurityPolicyThatStillPassesTheContentType() {
        String own = """
                {kind: SecurityPolicy, metadata: {namespace: shop, name: own},
                 spec: {targetRefs: [{kind: HTTPRoute, name: shop}], jwt: {},
                        extAuth: {http: {backendRefs: [{name: redtier-ratelimit}]}, headersToExtAuth: [Content-Type]}}}""";
        GatewayPolicy closed = with(new Limit().denying());

        assertThat(EnvoyGatewayWiring.of(closed, existing(ROUTE, own)).warnings())
                .singleElement()
                .asString()
                .contains("SecurityPolicy shop/own", "remove content-type");
        assertThat(EnvoyGatewayWiring.of(closed, existing(ROUTE, own.replace("Content-Type", "origin")))
                        .warnings())
                .isEmpty();
        assertThat(EnvoyGatewayWiring.of(edge.read(), existing(ROUTE, own)).warnings())
                .isEmpty();
    }

    private static GatewayPolicy with(Limit limit) {
        return EdgePolicy.plain("shop").limit("edge", "other", limit).read();
    }

    @Test
    void aLimitWithNetworksGetsAllForwardingHeaders() {
        GatewayPolicy policy = EdgePolicy.plain("shop")
                .limit("edge", "office", new EdgePolicy.Limit().exempting("10.0.0.0/8"))
                .read();

        assertThat(ExtAuthz.headers(policy)).contains("x-forwarded-for", "x-real-ip", "forwarded");
        assertThat(ContourWiring.of(policy, Printed.FORBIDDEN).toString()).contains("header.x-forwarded-for");
    }
}
