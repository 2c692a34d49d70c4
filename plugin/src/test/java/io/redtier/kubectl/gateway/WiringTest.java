package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.EdgePolicy.HOST;
import static io.redtier.kubectl.gateway.EdgePolicy.parse;
import static io.redtier.kubectl.gateway.Printed.examples;
import static io.redtier.kubectl.gateway.Printed.existing;
import static io.redtier.kubectl.gateway.Printed.objects;
import static io.redtier.kubectl.gateway.Printed.unwrapped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.kubectl.gateway.EdgePolicy.Limit;
import io.redtier.runtime.document.LimitPlans;
import io.redtier.runtime.document.RouteEntry;
import io.redtier.runtime.document.RouteEntry.MatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The generated Kubernetes objects, and the decisions behind them. {@link GatewayWiringIT} runs the configuration files. */
class WiringTest {

    private final EdgePolicy policy = EdgePolicy.plain("shop");

    private static Wiring traefik(GatewayPolicy policy, String... objects) {
        return TraefikWiring.objects(policy, existing(objects));
    }

    private static Wiring envoyGateway(GatewayPolicy policy) {
        return EnvoyGatewayWiring.of(policy, existing());
    }

    private static Wiring istio(GatewayPolicy policy, String... objects) {
        return IstioWiring.of(policy, existing(objects), false);
    }

    private static Wiring contour(GatewayPolicy policy, String... objects) {
        return ContourWiring.of(policy, existing(objects));
    }

    private static List<String> strings(JsonNode list) {
        List<String> values = new ArrayList<>();
        list.forEach(value -> values.add(value.asText()));
        return values;
    }

    @Test
    void failsClosedOnlyForEnforcedLimitsThatDenyWithoutRedis() {
        assertThat(policy.read().failure().allows()).isTrue();
        policy.limit("edge", "trial", new Limit().denying().shadow());
        assertThat(policy.read().failure().allows()).isTrue();
        policy.limit("edge", "admin", new Limit().rate(0, Duration.ofMinutes(1), null));
        assertThat(policy.read().failure()).isEqualTo(new FailureMode(false, "policy shop/edge has a limit of 0"));
    }

    @Test
    void followsAStricterPolicyOnTheSameRouteAndWarnsOfOneOnAnotherRoute() {
        policy.route("pay.test", "payments").limit("payments", "per-ip", new Limit().denying());
        assertThat(policy.read().failure().allows()).isTrue();
        assertThat(CaddyWiring.of(policy.read()).warnings())
                .singleElement()
                .asString()
                .contains("policy shop/payments has onRedisFailure: Deny", "--on-failure deny");

        policy.route("both.test", "edge", "payments");
        assertThat(policy.read().failure().allows()).isFalse();
    }

    @Test
    void waitsForTheLongestLeakyBucketQueue() {
        policy.limit("edge", "queue", new Limit().rate(60, Duration.ofMinutes(1), 40L));

        assertThat(NginxWiring.server(policy.read(), null).text()).contains("proxy_read_timeout 45s;");
        assertThat(traefik(policy.read()).warnings()).anyMatch(warning -> warning.contains("lower rate.queueSize"));
    }

    @Test
    void coversTheHeaderAndTheQueuesOfPlans() {
        List<LimitPlans.Plan> slow = List.of(new LimitPlans.Plan("slow", 6, null, null));
        policy.limit("edge", "queue", new Limit().rate(60, Duration.ofMinutes(1), 2L))
                .plans("edge/queue", new LimitPlans(LimitPlans.Source.Header, "X-Plan", slow));

        assertThat(policy.read().requests().headers()).containsExactly("x-plan");
        assertThat(policy.read().requests().timeoutSeconds()).isEqualTo(25);
    }

    @Test
    void traefikRewritesTheHttpStatusOfRejectedGrpcCalls() {
        Wiring wiring = traefik(policy.readForGrpc());
        List<JsonNode> objects = objects(wiring);

        assertThat(objects.get(1).at("/spec/errors/statusRewrites")).isEqualTo(parse("{'429': 200}"));
        assertThat(objects.get(2).at("/metadata/name"))
                .isEqualTo(examples(wiring).at("/filters/0/extensionRef/name"));
        assertThat(objects.get(2).at("/spec/chain/middlewares").findValuesAsText("name"))
                .containsExactly("redtier-ratelimit-status", "redtier-ratelimit");
    }

    @Test
    void traefikTrustsForwardedHeadersOnlyBehindAChainThatClearsThem() {
        Wiring direct = traefik(policy.read());
        assertThat(objects(direct)).singleElement().satisfies(middleware -> {
            assertThat(middleware.at("/metadata/name").asText()).isEqualTo("redtier-ratelimit");
            assertThat(middleware.at("/spec/forwardAuth")).isEqualTo(parse("""
                address: http://redtier-ratelimit.shop.svc:8080/check/forward-auth
                trustForwardHeader: false
                authResponseHeaders: [Redtier-Counted]
                """));
        });
        assertThat(examples(direct).at("/filters/0/extensionRef/name").asText()).isEqualTo("redtier-ratelimit");
        assertThat(direct.text()).contains("router.middlewares: shop-redtier-ratelimit@kubernetescrd");

        List<JsonNode> chain =
                objects(traefik(policy.trusting("edge", "10.0.0.0/8").read()));
        assertThat(chain.get(2).at("/metadata/name").asText()).isEqualTo("redtier-ratelimit");
        assertThat(chain.get(2).at("/spec/chain/middlewares").findValuesAsText("name"))
                .containsExactly(
                        chain.get(0).at("/metadata/name").asText(),
                        chain.get(1).at("/metadata/name").asText());
        assertThat(chain.get(0).at("/spec/headers/customRequestHeaders")).hasSize(3);
    }

    @Test
    void traefikDoesNotCheckARouteAgainBehindItsGateway() {
        String yaml = policy.yaml()
                .replace("group: networking.k8s.io, kind: Ingress", "group: gateway.networking.k8s.io, kind: Gateway");

        assertThat(unwrapped(traefik(policy.read(yaml))))
                .containsSubsequence(
                        "--entryPoints.NAME.http.middlewares", "only to those on other entry points", "ExtensionRef");
    }

    @Test
    void ingressNginxIsToldToTrustTheLoadBalancers() {
        assertThat(examples(IngressNginxWiring.of(policy.read(), (resource, namespace) -> Optional.empty(), null))
                        .has("enable-real-ip"))
                .isFalse();

        assertThat(examples(IngressNginxWiring.of(
                                policy.trusting("edge", "10.0.0.0/8").read(),
                                (resource, namespace) -> Optional.empty(),
                                null))
                        .properties())
                .containsAll(parse("{enable-real-ip: 'true', proxy-real-ip-cidr: 10.0.0.0/8}")
                        .properties());
    }

    @Test
    void envoyGatewayForwardsTheHeadersOfAllLimitsAndRoutes() {
        RouteEntry.ValueMatch beta = new RouteEntry.ValueMatch("X-Beta", MatchType.Exact, "yes");
        policy.limit("other", "per-key", new Limit().byHeader("*X-Key#"))
                .route(HOST, List.of(new RouteEntry.Match(MatchType.Prefix, "/", null, List.of(beta), List.of())));

        JsonNode spec = objects(envoyGateway(policy.read())).get(0).path("spec");

        assertThat(spec.path("targetRefs").findValuesAsText("kind")).containsExactly("HTTPRoute");
        assertThat(strings(spec.at("/extAuth/headersToExtAuth")))
                .contains("*x-key#", "x-beta", "x-forwarded-for")
                .doesNotContain("x-forwarded-uri");
        assertThat(spec.at("/extAuth/http/backendRefs")).isEqualTo(parse("[{name: redtier-ratelimit, port: 8080}]"));
        assertThat(spec.at("/extAuth/failOpen").asBoolean()).isTrue();
    }

    @Test
    void envoyFailsClosedIfALimitRejectsWithAServerError() {
        policy.limit("edge", "busy", new Limit().rejectingWith(503));

        Wiring wiring = envoyGateway(policy.read());

        assertThat(objects(wiring).get(0).at("/spec/extAuth/failOpen").asText()).isEqualTo("false");
        assertThat(unwrapped(wiring)).contains("because a limit rejects with status 503");
    }

    @Test
    void istioChecksTheHostsOfTheRoutesWithAnyPort() {
        Wiring wiring = istio(policy.read());
        JsonNode authorization = objects(wiring).get(0);
        JsonNode provider = examples(wiring).at("/extensionProviders/0");

        assertThat(authorization.at("/metadata/namespace").asText()).isEqualTo("ingress");
        assertThat(authorization.at("/spec/selector/matchLabels")).isEqualTo(parse("{app: gateway}"));
        assertThat(authorization.at("/spec/provider/name")).isEqualTo(provider.path("name"));
        assertThat(strings(authorization.at("/spec/rules/0/to/0/operation/hosts")))
                .containsExactly(HOST, HOST + ":*");
        assertThat(provider.at("/envoyExtAuthzHttp/service").asText())
                .isEqualTo("redtier-ratelimit.shop.svc.cluster.local");
        assertThat(wiring.warnings()).isEmpty();

        Wiring wildcard = istio(policy.route("*.shop.test", "edge").read());
        assertThat(objects(wildcard).get(0).at("/spec/rules")).isEqualTo(parse("[{}]"));
        assertThat(wildcard.warnings()).anyMatch(warning -> warning.contains("every request"));
    }

    @Test
    void contourHasOneDescriptorForEachOptionalHeader() {
        Wiring wiring = contour(
                policy.limit("edge", "per-key", new Limit().byHeader("X-Key")).read());
        JsonNode descriptors = examples(wiring).at("/rateLimitPolicy/global/descriptors");

        assertThat(descriptors.get(0).findValuesAsText("descriptorKey")).containsExactly("host", "method", "path");
        assertThat(descriptors)
                .contains(parse("entries: [{requestHeader: {headerName: x-key, descriptorKey: header.x-key}}]"));
        assertThat(examples(wiring).at("/rateLimitService/extensionService").asText())
                .isEqualTo("shop/redtier-ratelimit");
        assertThat(objects(wiring).get(0).at("/spec/services/0/port").asInt()).isEqualTo(8081);
    }

    @Test
    void rejectsPoliciesThatAGatewayCannotServe() {
        String yaml = policy.yaml();
        String withoutIngress = yaml.replaceAll("(?m)^.*kind: Ingress.*\n", "");
        String onlyIngress = yaml.replaceAll("(?m)^.*kind: HTTPRoute.*\n", "");

        assertThatThrownBy(() -> policy.read(withoutIngress.replace("HTTPRoute,", "HTTPRoute, selector: {},")))
                .hasMessageContaining("targets no route");
        assertThatThrownBy(() -> IngressNginxWiring.of(
                        policy.read(withoutIngress), (resource, namespace) -> Optional.empty(), null))
                .hasMessageContaining("targets no Ingress");
        assertThatThrownBy(() -> envoyGateway(policy.read(onlyIngress))).hasMessageContaining("targets only Ingresses");
        assertThatThrownBy(() -> istio(policy.read(yaml.replace("{app: gateway}", "{}"))))
                .hasMessageContaining("set selector.matchLabels");
    }

    @Test
    void namesTheConditionOfAPolicyThatIsNotInEffect() {
        String yaml = policy.yaml() + "  conditions: [{status: 'False', message: HTTPRoute shop does not exist}]\n";

        assertThatThrownBy(() -> new EdgePolicy("shop").read(yaml))
                .hasMessageContaining("is not in effect on any route: HTTPRoute shop does not exist");
    }

    @Test
    void anAddressCannotAddDirectives() {
        assertThat(ServiceAddress.parse("--address", "[::1]:80").toString()).isEqualTo("[::1]:80");
        for (String text : List.of("host", "host:0", "host:65536", "a;b:80", "a:80\nreturn 200", "http://a:80")) {
            assertThatThrownBy(() -> ServiceAddress.parse("--address", text)).hasMessageContaining("use HOST:PORT");
        }
    }
}
