package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Printed.FORBIDDEN;
import static io.redtier.kubectl.gateway.Printed.examples;
import static io.redtier.kubectl.gateway.Printed.existing;
import static io.redtier.kubectl.gateway.Printed.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** How the configurations for Traefik, Istio and Contour treat what exists already. */
class CoexistenceTest {

    private final GatewayPolicy policy = EdgePolicy.plain("shop").read();

    @Test
    void traefikKeepsTheMiddlewaresOfAnIngressAndFindsRulesWithoutTheCheck() {
        Wiring wiring = TraefikWiring.objects(policy, existing("""
                kind: Ingress
                metadata:
                  namespace: shop
                  name: shop
                  annotations:
                    traefik.ingress.kubernetes.io/router.middlewares: shop-login@kubernetescrd, shop-redtier-ratelimit@kubernetescrd
                """, """
                kind: HTTPRoute
                metadata: {namespace: shop, name: shop}
                spec: {rules: [{filters: [{extensionRef: {name: redtier-ratelimit}}, {extensionRef: {name: sso}}]}, {}]}
                """));

        assertThat(examples(wiring)
                        .path("traefik.ingress.kubernetes.io/router.middlewares")
                        .asText())
                .isEqualTo("shop-redtier-ratelimit@kubernetescrd,shop-login@kubernetescrd");
        assertThat(unwrapped(wiring)).contains("has the middlewares sso. Keep them", "only 1 of the 2 rules");
        assertThat(TraefikWiring.objects(policy, FORBIDDEN).warnings())
                .anyMatch(text -> text.contains("remove a login"));
    }

    @Test
    void istioGetsNoSecondProviderUnlessItAllowsSeveral() {
        String pod = "{kind: Pod, metadata: {namespace: ingress, labels: {app: gateway, istio: ingress}}}";
        String login = "{kind: AuthorizationPolicy, metadata: {namespace: istio-system, name: sso},"
                + " spec: {provider: {name: oauth2}, selector: {matchLabels: {istio: ingress}}}}";

        assertThatThrownBy(() -> IstioWiring.of(policy, existing(pod, login), false))
                .hasMessageContainingAll("istio-system/sso", "--multiple-providers");
        assertThat(IstioWiring.of(policy, existing(pod, login), true).warnings())
                .isEmpty();
        assertThat(IstioWiring.of(policy, existing(pod, login.replace("istio: ingress", "app: other")), false)
                        .warnings())
                .isEmpty();
        assertThat(IstioWiring.of(policy, FORBIDDEN, false).warnings())
                .anyMatch(text -> text.contains("a provider other than redtier-shop"));
    }

    @Test
    void istioGetsNoAddressThatItsRegistryCannotHave() {
        GatewayPolicy byAddress = policy.withAddress(new ServiceAddress("10.96.0.7", 8080));

        assertThatThrownBy(() -> IstioWiring.of(byAddress, existing(), false)).hasMessageContaining("an IP address");
    }

    @Test
    void contourGetsItsExtensionServiceFirstAndLosesItLast() {
        assertThat(unwrapped(ContourWiring.of(policy, existing())))
                .containsSubsequence(
                        "1. Apply this file",
                        "restart Contour",
                        "Remove in this order",
                        "restart Contour",
                        "Delete the ExtensionService");
    }

    @Test
    void contourKeepsAnotherRateLimitServiceAndServesNoPlaceholder() {
        String config = "{kind: ConfigMap, metadata: {namespace: ingress},"
                + " data: {contour.yaml: 'rateLimitService: {extensionService: %s}'}}";
        String ingress = "{kind: Ingress, metadata: {namespace: shop, name: shop}, spec: {ingressClassName: %s}}";
        String ours = config.formatted("shop/redtier-ratelimit");

        assertThatThrownBy(() -> ContourWiring.of(policy, existing(config.formatted("ops/limits"))))
                .hasMessageContaining("already uses the rate limit service ops/limits");
        assertThat(ContourWiring.of(policy, existing(ours, ingress.formatted("null")))
                        .warnings())
                .anyMatch(text -> text.contains("an ingressClassName that no controller uses"));
        assertThat(ContourWiring.of(policy, existing(ours, ingress.formatted("unused")))
                        .warnings())
                .hasSize(1);
    }

    @Test
    void warnsIfEveryAddressIsATrustedProxy() {
        assertThat(CaddyWiring.of(EdgePolicy.plain("shop")
                                .trusting("edge", "0.0.0.0/0")
                                .read())
                        .warnings())
                .singleElement()
                .asString()
                .contains("every client can choose");
    }
}
