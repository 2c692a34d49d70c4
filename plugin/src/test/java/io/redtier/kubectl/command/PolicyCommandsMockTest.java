package io.redtier.kubectl.command;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.kubectl.explain.PublishedDocument;
import io.redtier.kubectl.gateway.EdgePolicy;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The commands for policies. The test plays the operator. */
class PolicyCommandsMockTest extends CommandFixture {

    private static final String CATALOG = """
        apiVersion: redtier.io/v1alpha1
        kind: CachePolicy
        metadata: {name: catalog, namespace: default}
        spec:
          clusterRef: {name: shop}
          targetRefs: [{kind: Deployment, name: catalog}]
          keyPrefix: "catalog:"
          caches: {products: {ttl: 1h}}
        status: {}
        """;

    @Test
    void aCacheIsEmptiedOnceTheOperatorSaysSo() throws InterruptedException {
        client().resource(read(CATALOG, CachePolicy.class)).create();
        Thread operator = new Thread(() -> {
            String request = eventually()
                    .until(
                            () -> client().resource(read(CATALOG, CachePolicy.class))
                                    .get()
                                    .getMetadata()
                                    .getAnnotations()
                                    .get("redtier.io/empty"),
                            Objects::nonNull);
            report(
                    CATALOG.replace(
                            "status: {}", "status: {emptied: {request: '" + request + "', caches: [products]}}"),
                    CachePolicy.class);
        });
        operator.start();

        assertThat(kubectl.run("purge", "catalog", "products", "--yes", "--timeout=3m")
                        .out())
                .isEqualTo("purged: products\n");
        operator.join();
        assertThat(kubectl.run("purge", "catalog", "product", "--yes").err())
                .isEqualTo("error: there is no cache 'product' in CachePolicy catalog; did you mean 'products'?\n");
        assertThat(kubectl.run("purge", "catalog", "--tag=a b", "--yes").err()).contains("invalid --tag", "U+0020");
        assertThat(kubectl.run("purge", "catalog", "products", "--tag=a", "--yes")
                        .err())
                .contains("omit the cache");
        assertThat(kubectl.run("purge", "catalog", "--tag=a", "--yes").err())
                .contains("no cache of CachePolicy catalog enables tags");
        assertThat(kubectl.run("explain", "policy", "catalog").out())
                .contains("default/catalog  CachePolicy", "for Deployment/catalog", "on RedisCluster default/shop");
    }

    @Test
    void quotaHashesASecretSubjectAndRemovesItsRequest() throws Exception {
        String policy = """
                apiVersion: redtier.io/v1alpha1
                kind: RateLimitPolicy
                metadata: {namespace: default, name: api}
                spec:
                  clusterRef: {name: shop}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  limits:
                    monthly:
                      algorithm: CalendarWindow
                      calendar: {period: Month}
                      rate: {limit: 10}
                      key: [{from: Header, name: X-API-Key, secret: true}]
                status: {}
                """;
        var stored = client().resource(read(policy, RateLimitPolicy.class));
        stored.create();
        CompletableFuture<String> operator = CompletableFuture.supplyAsync(
                () -> {
                    String request = eventually()
                            .until(
                                    () -> stored.get()
                                            .getMetadata()
                                            .getAnnotations()
                                            .get("redtier.io/quota"),
                                    Objects::nonNull);
                    report(
                            policy.replace(
                                    "status: {}",
                                    "status: {subjectUsage: {request: '" + request + "', used: 12, limit: 10}}"),
                            RateLimitPolicy.class);
                    return request;
                },
                task -> new Thread(task).start());

        assertThat(kubectl.run("quota", "api", "monthly", "abc", "--timeout=3m").out())
                .contains("12 of 10");
        assertThat(operator.get()).startsWith("show/").endsWith("/monthly//sha256:ba7816bf8f01cfea414140de5dae2223");
        assertThat(stored.get().getMetadata().getAnnotations()).doesNotContainKey("redtier.io/quota");
        assertThat(kubectl.run("quota", "api", "monthly", "abc", "--reset").err())
                .contains("--yes");
        assertThat(kubectl.run("quota", "api", "monthly", "Bearer ***f5", "--reset")
                        .err())
                .contains("SUBJECT looks masked");
        assertThat(kubectl.run("quota", "api", "montly", "abc").err()).contains("did you mean 'monthly'?");

        assertThat(kubectl.run("quota", "api", "monthly", "abc", "--reset", "--yes", "--timeout=1s")
                        .err())
                .contains(
                        "will still reset the usage later",
                        "kubectl annotate ratelimitpolicy api -n default redtier.io/quota-");
        assertThat(kubectl.run("quota", "api", "monthly", "other", "--timeout=1ms")
                        .exitCode())
                .isEqualTo(2);
        assertThat(stored.get().getMetadata().getAnnotations().get("redtier.io/quota"))
                .startsWith("reset/");
    }

    @Test
    void keysAndRequestsAreExplainedByWhatIsPublished() {
        client().resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("deployment-catalog-redtier")
                        .addToLabels("redtier.io/component", "policy")
                        .endMetadata()
                        .withData(Map.of("policies.json", PublishedDocument.json()))
                        .build())
                .create();

        assertThat(kubectl.run("explain", "key", "catalog:products:{4\u001b2}").out())
                .isEqualTo("""
                    value of cache products
                    ├─ of 4\\x1b2
                    ├─ by policy shop/catalog
                    ├─ on RedisCluster shop/shop
                    └─ for Deployment shop/catalog
                    """);
        assertThat(kubectl.run("explain", "request", "post", "/api/orders", "-H", "X-User-Id: ann")
                        .out())
                .contains("limit per-user: 100 per 1m, TokenBucket", "counts ann at rl:shop:")
                .contains("no cache matches this path");
        assertThat(kubectl.run("explain", "key", "none:{1}").exitCode()).isEqualTo(4);
    }

    @Test
    void gatewayPrintsTheWiringOnceThePolicyIsPublished() {
        EdgePolicy edge = EdgePolicy.plain("kube-public");
        client().resource(read(edge.yaml(), RateLimitPolicy.class)).create();
        assertThat(kubectl.run("gateway", "edge", "--for=nginx", "-n", "kube-public"))
                .extracting(Result::exitCode, Result::out)
                .containsExactly(3, "");

        report(edge.yaml(), RateLimitPolicy.class);
        byte[] document = PolicyDocuments.write(edge.document("redis:6379"));
        client().resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace("kube-public")
                        .withName("ratelimitservice-gateway-redtier")
                        .addToLabels("redtier.io/component", "policy")
                        .endMetadata()
                        .withData(Map.of("policies.json", new String(document, StandardCharsets.UTF_8)))
                        .build())
                .create();

        Result traefik = kubectl.run("gateway", "edge", "--for=traefik", "--address=10.0.0.7:80", "-n", "kube-public");
        assertThat(traefik.exitCode()).isZero();
        assertThat(traefik.out()).contains("kind: Middleware", "http://10.0.0.7:80/check/forward-auth");
        assertThat(traefik.err()).startsWith("warning: Traefik cannot fail open");
        assertThat(kubectl.run("gateway", "edge", "--for=envoy-gateway", "--on-failure=deny", "-n", "kube-public")
                        .out())
                .contains("kind: SecurityPolicy", "failOpen: false");
        client().resource("""
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata:
                  name: shop
                  namespace: kube-public
                  annotations: {nginx.ingress.kubernetes.io/auth-url: "https://login.example"}
                spec: {rules: [{host: shop.test}]}
                """).create();
        Result login = kubectl.run("gateway", "edge", "--for=ingress-nginx", "-n", "kube-public");
        assertThat(login).extracting(Result::exitCode, Result::out).containsExactly(3, "");
        assertThat(login.err()).contains("would replace the login");
        assertThat(kubectl.run("gateway", "edge", "--verify=http://127.0.0.1:1", "-n", "kube-public")
                        .err())
                .contains("no pod of the rate limit service has reported");
        String kubeconfig = server.kubeconfig().toString();
        assertThat(kubectl.runAlone("__complete", "--", "gateway", "--kubeconfig", kubeconfig, "-n", "kube-public", "e")
                        .out())
                .isEqualTo("edge\n:4\n");
        assertThat(kubectl.runAlone("__complete", "--", "gateway", "edge", "--for", "e")
                        .out())
                .isEqualTo("envoy-gateway\n:4\n");
    }
}
