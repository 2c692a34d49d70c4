package io.redtier.operator.namespaces;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRuleBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Answers that the real API server of the end-to-end case watch-namespaces cannot be made to give. */
class NamespaceAccessTest {

    private static final String ALL_RULES =
            "{\"resourceRules\": [{\"verbs\": [\"list\", \"watch\"], \"apiGroups\": [\"*\"], \"resources\": [\"*\"]}]}";
    private static final String ALLOWED = "{\"allowed\": true}";
    private static final String DENIED = "{\"allowed\": false}";

    private final MeterRegistry metrics = new SimpleMeterRegistry();
    private final AtomicInteger requests = new AtomicInteger();
    /** The status of the review in a request; null for 503. */
    private volatile UnaryOperator<String> answers;

    private HttpServer server;
    private KubernetesClient client;
    private NamespaceAccess access;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
        access = new NamespaceAccess(List.of("dev", "shop"), client, metrics);
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        requests.incrementAndGet();
        String status = answers.apply(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
        byte[] body = (status == null ? "{}" : "{\"status\": " + status + "}").getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status == null ? 503 : 201, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void check(UnaryOperator<String> now) {
        answers = now;
        access.check();
    }

    private static String withoutDev(String request) {
        if (request.contains("SelfSubjectRulesReview")) {
            return request.contains("\"dev\"") ? "{}" : ALL_RULES;
        }
        return DENIED;
    }

    private double gauge(String namespace) {
        return metrics.get("redtier.operator.namespace.accessible")
                .tag("namespace", namespace)
                .gauge()
                .value();
    }

    @Test
    void aForbiddenNamespaceIsReportedUntilItIsBack() {
        check(NamespaceAccessTest::withoutDev);

        assertThat(access.accessible()).containsExactly("shop");
        assertThat(access.problems())
                .singleElement()
                .asString()
                .contains("Namespace dev ", "list redisclusters.redtier.io", "remove it from watchNamespaces");
        assertThat(List.of(gauge("dev"), gauge("shop"))).containsExactly(0.0, 1.0);

        requests.set(0);
        check(request -> ALL_RULES);

        assertThat(access.accessible()).containsExactly("dev", "shop");
        assertThat(access.problems()).isEmpty();
        assertThat(gauge("dev")).isEqualTo(1.0);
        assertThat(requests).as("one request per namespace").hasValue(2);
    }

    @Test
    void anOutageChangesNothing() {
        check(NamespaceAccessTest::withoutDev);

        check(request -> null);
        assertThat(access.accessible()).containsExactly("shop");

        check(request -> request.contains("SelfSubjectRulesReview")
                ? "{\"incomplete\": true}"
                : "{\"allowed\": false, \"evaluationError\": \"webhook timed out\"}");
        assertThat(access.accessible()).containsExactly("shop");

        server.stop(0);
        access.check();
        assertThat(access.accessible()).containsExactly("shop");
    }

    @Test
    void anAuthorizerThatListsNoRulesIsAskedForEachPermission() {
        check(request -> {
            if (request.contains("SelfSubjectRulesReview")) {
                return "{\"incomplete\": true}";
            }
            return request.contains("\"dev\"") && request.contains("\"jobs\"") && request.contains("\"watch\"")
                    ? DENIED
                    : ALLOWED;
        });

        assertThat(access.accessible()).containsExactly("shop");
        assertThat(access.problems()).singleElement().asString().contains("watch jobs.batch");
    }

    @Test
    void aRuleForNamedObjectsDoesNotAllowListing() {
        Permission permission = new Permission("list", "", "secrets");
        ResourceRuleBuilder rule =
                new ResourceRuleBuilder().withVerbs("list").withApiGroups("").withResources("secrets");

        assertThat(permission.isGrantedBy(rule.build())).isTrue();
        assertThat(permission.isGrantedBy(rule.withResourceNames("one").build()))
                .isFalse();
    }
}
