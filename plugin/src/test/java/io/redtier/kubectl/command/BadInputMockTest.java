package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.kubectl.command.Program.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever is wrong is one line on standard error, soon. */
class BadInputMockTest {

    @TempDir
    Path folder;

    @BeforeAll
    static void needsKubectl() {
        Program.assumeKubectl();
    }

    @Test
    void aClusterWithoutTheDefinitions() {
        try (ApiServer server = ApiServer.start(ApiServerConfig.in(folder))) {
            Program kubectl = new Program(server.kubeconfig());

            assertThat(failure(kubectl, 1, "status"))
                    .contains("Redtier's CRDs are not installed in this Kubernetes cluster; install the Helm chart");
            assertThat(failure(kubectl, 1, "status", "shop")).contains("Redtier's CRDs are not installed");
        }
    }

    @Test
    void aWrongContextCommandOrValue() throws IOException {
        Program kubectl = at("http://127.0.0.1:0");

        assertThat(failure(kubectl, 4, "status", "--context=tset"))
                .isEqualTo("error: there is no context 'tset' in the kubeconfig; did you mean 'test'?");
        assertThat(failure(kubectl, 2, "statsu")).contains("did you mean 'status'?");
        assertThat(failure(kubectl, 2, "status", "-o", "jsno")).contains("[json, yaml]");
        assertThat(failure(kubectl, 2, "status", "--request-timeout=soon")).contains("use a value such as 10s");
        assertThat(failure(kubectl, 2, "explain", "request", "GET", "api")).contains("a path must start with '/'");
        assertThat(failure(kubectl, 2, "gateway", "edge")).contains("Missing required option: '--for=GATEWAY'");
        assertThat(failure(kubectl, 2, "gateway", "edge", "--for=apache")).contains("traefik", "envoy-gateway");
        assertThat(failure(kubectl, 2, "gateway", "edge", "--for=caddy", "--file-provider"))
                .contains("--file-provider requires --for traefik");
        assertThat(kubectl.runAlone("explain").err()).contains("needs a subcommand: policy, key or request");
    }

    @Test
    void aKubeconfigThatDoesNotExist() {
        Program kubectl = new Program(folder.resolve("missing"));

        assertThat(failure(kubectl, 1, "status")).contains("missing: no such file or directory");
    }

    @Test
    void somebodyWithoutRights() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", BadInputMockTest::refuse);
        server.start();
        try {
            Program kubectl = at("http://127.0.0.1:" + server.getAddress().getPort());

            assertThat(failure(kubectl, 1, "status"))
                    .isEqualTo("error: permission denied: redisclusters.redtier.io is forbidden: User \"ann\" may not");
            assertThat(failure(kubectl, 1, "restart", "shop", "--yes")).startsWith("error: permission denied: ");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anApiServerThatDoesNotAnswer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            long begun = System.nanoTime();

            assertThat(failure(at("http://127.0.0.1:" + silent.getLocalPort()), 1, "status", "--request-timeout=1s"))
                    .contains("the API server does not respond");
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(20));
        }
    }

    /** Tells of RedisClusters, and lets nobody see any. */
    private static void refuse(HttpExchange exchange) throws IOException {
        String answer =
                switch (exchange.getRequestURI().getPath()) {
                    case "/api" -> """
                        {"kind": "APIVersions", "versions": ["v1"]}""";
                    case "/api/v1" -> """
                        {"kind": "APIResourceList", "groupVersion": "v1", "resources": []}""";
                    case "/apis" -> """
                        {"kind": "APIGroupList", "apiVersion": "v1", "groups": [{"name": "redtier.io",
                        "versions": [{"groupVersion": "redtier.io/v1alpha1", "version": "v1alpha1"}],
                        "preferredVersion": {"groupVersion": "redtier.io/v1alpha1", "version": "v1alpha1"}}]}""";
                    case "/apis/redtier.io/v1alpha1" -> """
                        {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "redtier.io/v1alpha1",
                        "resources": [{"name": "redisclusters", "singularName": "rediscluster", "namespaced": true,
                        "kind": "RedisCluster", "verbs": ["get", "list"]}]}""";
                    default -> """
                        {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Forbidden", "code": 403,
                        "message": "redisclusters.redtier.io is forbidden: User \\"ann\\" may not"}""";
                };
        byte[] json = answer.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(answer.contains("Forbidden") ? 403 : 200, json.length);
        exchange.getResponseBody().write(json);
        exchange.close();
    }

    /** A kubeconfig for a server at this URL. */
    private Program at(String url) throws IOException {
        return new Program(Files.writeString(folder.resolve("kubeconfig"), """
            apiVersion: v1
            kind: Config
            current-context: test
            clusters: [{name: test, cluster: {server: "%s"}}]
            users: [{name: ann, user: {token: none}}]
            contexts: [{name: test, context: {cluster: test, user: ann}}]
            """.formatted(url)));
    }

    private static String failure(Program kubectl, int exitCode, String... arguments) {
        Result result = kubectl.run(arguments);
        assertThat(result.err()).hasLineCount(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.exitCode()).as(result.err()).isEqualTo(exitCode);
        return result.err().strip();
    }
}
