package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.kubectl.command.Program.Result;
import io.redtier.kubectl.explain.PublishedDocument;
import io.redtier.kubectl.gateway.EdgePolicy;
import io.redtier.kubectl.kube.Kind;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each command against an API server with Redtier's definitions; the test plays the operator. */
class CommandsMockTest {

    private static final String SHOP = """
        apiVersion: redtier.io/v1alpha1
        kind: RedisCluster
        metadata: {name: shop, namespace: default}
        spec: {mode: Sentinel, version: "7.2", replicas: 1, memory: {maxMemory: 64Mi}}
        status:
          phase: Ready
          nodes:
            - {pod: shop-0, role: Primary, ready: true, lagBytes: 0}
            - {pod: shop-1, role: Replica, ready: true, lagBytes: 0}
          conditions:
            - {type: Ready, status: "True", reason: Serving, message: all serve, lastTransitionTime: "2026-01-01T00:00:00Z"}
        """;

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

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    static Path folder;

    private static ApiServer server;

    private final Program kubectl = new Program(server.kubeconfig());

    @BeforeAll
    static void start() throws IOException {
        Program.assumeKubectl();
        server = ApiServer.start(ApiServerConfig.in(folder));
        for (Kind kind : Kind.values()) {
            try (InputStream definition = Files.newInputStream(Path.of("../crds", kind.resource() + "-v1.yml"))) {
                server.client().load(definition).create();
            }
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void apply() {
        client().resource(read(SHOP, RedisCluster.class)).create();
        report(SHOP, RedisCluster.class);
    }

    @AfterEach
    void delete() {
        client().resource(read(SHOP, RedisCluster.class)).delete();
    }

    @Test
    void statusIsATreeOrJsonAndItsExitCodeTellsHowItIs() throws IOException {
        Result tree = kubectl.run("status");
        assertThat(tree.err()).isEmpty();
        assertThat(tree.out()).startsWith("default/shop  Sentinel  Ready\n├─ shop-0  Primary  ready\n");
        assertThat(tree.exitCode()).isZero();

        assertThat(new ObjectMapper()
                        .readTree(kubectl.run("status", "shop", "-o", "json").out())
                        .at("/0/shards/0/nodes/1/role")
                        .asText())
                .isEqualTo("Replica");
        assertThat(kubectl.run("status", "-A", "-o", "yaml").out()).contains("phase: \"Ready\"");

        report(SHOP.replace("\"True\"", "\"False\"").replace("Serving", "NoPrimary"), RedisCluster.class);
        assertThat(kubectl.run("status").exitCode()).isEqualTo(3);
    }

    @Test
    void aWrongNameOrNamespaceIsToldApartFromNothing() {
        assertThat(kubectl.run("status", "shpo"))
                .isEqualTo(new Result(
                        4, "", "error: there is no RedisCluster 'shpo' in namespace default; did you mean 'shop'?\n"));
        assertThat(kubectl.run("status", "-n", "defualt"))
                .isEqualTo(new Result(4, "", "error: there is no namespace 'defualt'\n"));
        assertThat(kubectl.run("failover", "shop", "-n", "defualt", "--yes").err())
                .isEqualTo("error: there is no namespace 'defualt'\n");
        assertThat(kubectl.run("status", "-n", "kube-system"))
                .isEqualTo(new Result(
                        0, "", "there is no RedisCluster in namespace kube-system; add -A to search all namespaces\n"));
    }

    @Test
    void aFailoverIsAskedForAndAwaited() throws InterruptedException {
        Thread operator = new Thread(() -> {
            Awaitility.await().atMost(PATIENCE).until(() -> annotation("redtier.io/failover") != null);
            report(
                    SHOP.replace("Primary", "Other")
                            .replace("Replica", "Primary")
                            .replace("Other", "Replica"),
                    RedisCluster.class);
        });
        operator.start();

        Result result = kubectl.answering("y").run("failover", "shop", "--timeout=3m");

        operator.join();
        assertThat(result)
                .isEqualTo(new Result(
                        0, "shop-1 is now the primary\n", "Promote a replica to replace the primary shop-0? [y/N] "));
        assertThat(annotation("redtier.io/failover")).matches("shop-0/[0-9]{10}");
    }

    @Test
    void nothingHappensWithoutConsent() {
        assertThat(kubectl.run("failover", "shop").err()).contains("Add --yes to confirm");
        assertThat(kubectl.answering("").run("restart", "shop").exitCode()).isEqualTo(2);
        assertThat(annotation("redtier.io/failover")).isNull();
        assertThat(cluster().getSpec().getPodTemplate()).isNull();
    }

    @Test
    void aFailoverThatNobodyMakesEndsInTime() {
        Result result = kubectl.run("failover", "shop", "--yes", "--timeout", "1s");

        assertThat(result.err())
                .startsWith("error: shop-0 is still the primary")
                .hasLineCount(1);
        assertThat(result.exitCode()).isEqualTo(5);
    }

    @Test
    void aRestartIsAChangeOfThePodTemplate() {
        assertThat(kubectl.run("restart", "shop", "-y"))
                .extracting(Result::exitCode, Result::err)
                .containsExactly(0, "");
        assertThat(cluster().getSpec().getPodTemplate().getMetadata().getAnnotations())
                .containsKey("kubectl.kubernetes.io/restartedAt");
    }

    @Test
    void onlyWhatWaitsCanBeApproved() {
        report(SHOP + """
                - type: Degraded
                  status: "True"
                  reason: DataAtRisk
                  lastTransitionTime: "2026-01-01T00:00:00Z"
                  message: "shop-1 has keys. To erase it: kubectl annotate rdc shop -n default --overwrite redtier.io/approve=0a1b2c3d4e"
            """, RedisCluster.class);

        assertThat(kubectl.run("approve", "shop").out()).isEqualTo("0a1b2c3d4e  erase it\n");
        assertThat(kubectl.run("approve", "shop", "ffff", "--yes").exitCode()).isEqualTo(4);
        assertThat(annotation("redtier.io/approve")).isNull();
        assertThat(kubectl.run("approve", "shop", "0a1b2c3d4e", "--yes").exitCode())
                .isZero();
        assertThat(annotation("redtier.io/approve")).isEqualTo("0a1b2c3d4e");
    }

    @Test
    void aCacheIsEmptiedOnceTheOperatorSaysSo() throws InterruptedException {
        client().resource(read(CATALOG, CachePolicy.class)).create();
        Thread operator = new Thread(() -> {
            String request = Awaitility.await()
                    .atMost(PATIENCE)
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
                    String request = Awaitility.await()
                            .atMost(PATIENCE)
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
        assertThat(kubectl.run("quota", "api", "montly", "abc").err()).contains("did you mean 'monthly'?");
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
        String kubeconfig = server.kubeconfig().toString();
        assertThat(kubectl.runAlone("__complete", "--", "gateway", "--kubeconfig", kubeconfig, "-n", "kube-public", "e")
                        .out())
                .isEqualTo("edge\n:4\n");
        assertThat(kubectl.runAlone("__complete", "--", "gateway", "edge", "--for", "e")
                        .out())
                .isEqualTo("envoy-gateway\n:4\n");
    }

    @Test
    void tabCompletesCommandsAndNames() {
        assertThat(kubectl.runAlone("__complete", "--", "fail").out()).isEqualTo("failover\n:4\n");
        assertThat(kubectl.runAlone(
                                "__complete",
                                "--",
                                "status",
                                "--kubeconfig",
                                server.kubeconfig().toString(),
                                "sh")
                        .out())
                .isEqualTo("shop\n:4\n");
    }

    private static KubernetesClient client() {
        return server.client();
    }

    private static <T> T read(String yaml, Class<T> type) {
        return Serialization.unmarshal(yaml, type);
    }

    private static <T extends CustomResource<?, ?>> void report(String yaml, Class<T> type) {
        client().resource(read(yaml, type)).patchStatus();
    }

    private static String annotation(String name) {
        return cluster().getMetadata().getAnnotations().get(name);
    }

    private static RedisCluster cluster() {
        return client().resource(read(SHOP, RedisCluster.class)).get();
    }
}
