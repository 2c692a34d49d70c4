package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.SigningKey;
import io.redtier.runtime.testing.TokenPolicies;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import redis.clients.jedis.Jedis;

/** Limits and locks of an application on Spring MVC, with real HTTP and a real Redis. */
class SpringWebIT {

    static final SigningKey KEY = SigningKey.generate("one", "ES256");

    static final String POLICIES = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["%s"]}},
             "locks": {"payment": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "catalog:", "lease": "10s", "maxWait": "0s"}},
             "limits": {
              "running": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:running:", "algorithm": "Concurrency",
                "rate": {"limit": 1}, "lease": "1h", "key": [{"from": "Constant", "name": "all"}], "when": {"paths": ["/chat/**", "/shop/chat/**"]}},
              "tokens": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:tokens:", "algorithm": "FixedWindow",
                "rate": {"limit": 100, "window": "1h"}, "responseCost": {"header": "X-Cost"},
                "key": [{"from": "Constant", "name": "all"}], "when": {"paths": ["/chat/**", "/shop/chat/**"]}},
              "per-client": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:client:", "algorithm": "FixedWindow",
                "rate": {"limit": 2, "window": "1h"}, "key": [{"from": "ClientIp"}], "when": {"paths": ["/limited/**", "/shop/limited/**"]}},
              "per-user": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:user:", "algorithm": "FixedWindow",
                "rate": {"limit": 1, "window": "1h"}, "key": [{"from": "Claim", "name": "sub"}], "when": {"paths": ["/exports/members-*", "/shop/exports/members-*"]},
                "jwt": {"onInvalidToken": "Reject", "issuers": [ISSUER]}},
              "exports": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:exports:", "algorithm": "FixedWindow",
                "rate": {"limit": 1, "window": "1h"}, "key": [{"from": "Principal"}], "when": {"byNameOnly": true}}}}
            """.replace(
            "ISSUER",
            TokenPolicies.issuer(KeyServer.ISSUER, TokenPolicies.jwks(KEY)).replace('\'', '"'));

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ConfigurableApplicationContext shop;

    @RestController
    static class Exports {
        @GetMapping("/chat/{how}")
        public CompletableFuture<ResponseEntity<String>> chat(@PathVariable("how") String how) {
            return Chat.answer(how);
        }

        @RateLimited(value = "exports", key = "#tenant")
        @GetMapping("/exports/{tenant}")
        public String export(@PathVariable("tenant") String tenant) {
            return "report of " + tenant;
        }

        @GetMapping("/limited/{item}")
        public String item(@PathVariable("item") String item) {
            return item;
        }

        @Locked(value = "payment", key = "#order")
        @GetMapping("/payments/{order}")
        public String pay(@PathVariable("order") String order) {
            return "paid";
        }
    }

    record Order(String id) {}

    static class Payments {

        final List<String> seen = new ArrayList<>();

        /** The bean is a proxy, whose fields are empty. */
        public List<String> seen() {
            return seen;
        }

        @Transactional
        @Locked(value = "payment", key = "#order.id")
        public void pay(Order order) {
            seen.add("pay");
        }

        @Locked("payment")
        public CompletableFuture<String> payLater(CompletableFuture<String> bank) {
            return bank;
        }

        @RateLimited("nobody-knows")
        public String unlimited() {
            return "done";
        }
    }

    /** Writes down whether the lock is held at the commit. */
    static class Transactions extends AbstractPlatformTransactionManager {

        boolean lockedAtCommit;

        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {}

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            lockedAtCommit = !locks().isEmpty();
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableTransactionManagement
    static class Shop {

        @Bean
        Exports exports() {
            return new Exports();
        }

        @Bean
        Payments payments() {
            return new Payments();
        }

        @Bean
        PlatformTransactionManager transactions() {
            return new Transactions();
        }

        @Bean
        RedtierBuilderCustomizer policies() {
            String json = POLICIES.formatted(REDIS.server().address());
            return builder -> builder.document(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @BeforeAll
    static void start() {
        shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.SERVLET)
                .properties(
                        "server.port=0",
                        "server.servlet.context-path=/shop",
                        "redtier.command-timeout=10s",
                        "redtier.filter.trusted-proxies=127.0.0.1/32")
                .run();
        Instances.awaitConnected(shop.getBean(Redtier.class));
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    private static List<String> locks() {
        try (Jedis redis = REDIS.server().connect()) {
            return redis.keys("catalog:*").stream()
                    .filter(key -> key.contains("payment") && redis.type(key).equals("string") && redis.pttl(key) > 0)
                    .toList();
        }
    }

    private static HttpResponse<String> get(String path, String client, String... headers)
            throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(address).header("X-Forwarded-For", client);
        return HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void requestsAreCountedByClientAndToldWhatIsLeft() throws Exception {
        HttpResponse<String> first = get("/shop/limited/a%20lamp", "203.0.113.1");
        assertThat(first.body()).isEqualTo("a lamp");
        assertThat(first.headers().firstValue("RateLimit"))
                .hasValueSatisfying(left -> assertThat(left).contains("\"per-client\";r=1"));
        assertThat(get("/%73hop/limited;v=1/b", "203.0.113.1").statusCode()).isEqualTo(200);

        HttpResponse<String> third = get("/shop/limited/c", "203.0.113.1");
        assertThat(third.statusCode()).isEqualTo(429);
        assertThat(third.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(third.headers().firstValue("Retry-After")).isPresent();
        assertThat(third.body())
                .contains(
                        "\"type\":\"urn:redtier:problem:rate-limited\"", "\"limit\":\"per-client\"", "\"status\":429");
        assertThat(get("/shop/limited/c", "203.0.113.2").statusCode()).isEqualTo(200);
        assertThat(get("/shop/exports/x", "203.0.113.1").headers().firstValue("RateLimit"))
                .isEmpty();
    }

    @Test
    void aTicketOfTheGatewayIsAcceptedOnceAndGrpcCallsGetAGrpcStatus() throws Exception {
        String ticket = "a".repeat(32);
        try (Jedis redis = REDIS.server().connect()) {
            redis.set("rl:client:{" + ticket + "}:counted", "*");
        }
        for (int i = 0; i < 3; i++) {
            assertThat(get("/shop/limited/a", "203.0.113.9", "Redtier-Counted", ticket)
                            .body())
                    .isEqualTo("a");
        }

        HttpResponse<String> over =
                get("/shop/limited/a", "203.0.113.9", "Redtier-Counted", ticket, "Content-Type", "application/grpc");

        assertThat(over.statusCode()).isEqualTo(200);
        assertThat(over.headers().firstValue("grpc-status")).hasValue("8");
        assertThat(over.body()).isEmpty();
    }

    @Test
    void requestsAreCountedByAVerifiedClaim() throws Exception {
        String[] token = {"Authorization", "Bearer " + KEY.sign(KeyServer.payload("'sub': 'ann'"))};

        HttpResponse<String> anonymous = get("/shop/exports/members-a", "203.0.113.1");
        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(anonymous.headers().firstValue("WWW-Authenticate")).hasValue("Bearer");
        assertThat(get("/shop/exports/members-a", "203.0.113.1", token).statusCode())
                .isEqualTo(200);
        assertThat(get("/shop/exports/members-b", "203.0.113.2", token).body())
                .contains("\"limit\":\"per-user\"", "\"status\":429");
    }

    @Test
    void callsOfAControllerAreLimitedByTheirKey() throws Exception {
        assertThat(get("/shop/exports/ann", "203.0.113.1").body()).isEqualTo("report of ann");

        HttpResponse<String> second = get("/shop/exports/ann", "203.0.113.1");
        assertThat(second.statusCode()).isEqualTo(429);
        assertThat(second.body()).contains("\"limit\":\"exports\"");
        assertThat(get("/shop/exports/bob", "203.0.113.1").statusCode()).isEqualTo(200);
        assertThatThrownBy(() -> shop.getBean(Exports.class).export("ann")).isInstanceOf(RateLimitedException.class);
    }

    @Test
    void oneAtATimePaysForAnOrder() throws Exception {
        try (AutoCloseable held = shop.getBean(Redtier.class).lock("payment").acquire("7")) {
            HttpResponse<String> refused = get("/shop/payments/7", "203.0.113.1");
            assertThat(refused.statusCode()).isEqualTo(409);
            assertThat(refused.body()).contains("\"type\":\"urn:redtier:problem:locked\"");
            assertThat(get("/shop/payments/8", "203.0.113.1").body()).isEqualTo("paid");
        }
        assertThat(get("/shop/payments/7", "203.0.113.1").body()).isEqualTo("paid");
    }

    @Test
    void theLockOutlastsTheTransaction() {
        shop.getBean(Payments.class).pay(new Order("9"));

        assertThat(shop.getBean(Payments.class).seen()).containsExactly("pay");
        assertThat(shop.getBean(Transactions.class).lockedAtCommit).isTrue();
        assertThat(locks()).isEmpty();
    }

    @Test
    void theLockIsHeldUntilAFutureIsComplete() {
        CompletableFuture<String> bank = new CompletableFuture<>();
        CompletableFuture<String> paid = shop.getBean(Payments.class).payLater(bank);
        assertThat(locks()).hasSize(1);

        bank.complete("paid");
        assertThat(paid).isCompletedWithValue("paid");
        // The thread that completes the future does not wait for the release. The limit is shorter than the lease.
        await().atMost(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(locks()).isEmpty());
    }

    @Test
    void whatNoPolicyLimitsIsNotLimited() {
        assertThat(shop.getBean(Payments.class).unlimited()).isEqualTo("done");
    }

    static class Misspelt {

        @Locked(value = "payment", key = "#oder")
        public void pay(String order) {}
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class MisspeltShop {

        @Bean
        Misspelt misspelt() {
            return new Misspelt();
        }
    }

    @Test
    void aKeyWithoutAParameterStopsTheStart() {
        assertThatThrownBy(() -> new SpringApplicationBuilder(MisspeltShop.class)
                        .web(WebApplicationType.NONE)
                        .run())
                .hasStackTraceContaining("refers to #oder, which is not a parameter; use one of")
                .hasStackTraceContaining("#order");
    }

    @Test
    void releasesPermitsAndChargesCosts() throws Exception {
        Chat.verify(shop);
    }
}
