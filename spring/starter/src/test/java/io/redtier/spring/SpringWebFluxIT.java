package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.KeyServer;
import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import reactor.core.publisher.Mono;

/** Limits of an application on Spring WebFlux. */
class SpringWebFluxIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @RestController
    static class Items {
        @GetMapping("/chat/{how}")
        public Mono<ResponseEntity<String>> chat(@PathVariable("how") String how) {
            return Mono.fromFuture(Chat.answer(how));
        }

        @GetMapping("/limited/{item}")
        public Mono<String> item(@PathVariable("item") String item) {
            return Mono.just(item);
        }

        @Locked(value = "payment", key = "#order")
        public Mono<String> pay(String order) {
            return Mono.just("paid");
        }

        @RateLimited(value = "exports", key = "#tenant")
        @GetMapping("/exports/{tenant}")
        public Mono<String> export(@PathVariable("tenant") String tenant) {
            return Mono.just("report of " + tenant);
        }
    }

    /** Must not turn a rejection into 500. */
    @RestControllerAdvice
    static class CatchAll {
        @ExceptionHandler(Exception.class)
        ResponseEntity<String> any() {
            return ResponseEntity.internalServerError().build();
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Shop {

        @Bean
        Items items() {
            return new Items();
        }

        @Bean
        CatchAll catchAll() {
            return new CatchAll();
        }

        @Bean
        RedtierBuilderCustomizer policies() {
            String json = SpringWebIT.POLICIES.formatted(REDIS.server().address());
            return builder -> builder.document(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void requestsAndCallsAreLimited() throws Exception {
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.REACTIVE)
                .initializers(context -> ((GenericApplicationContext) context).registerBean(netty()))
                .properties(
                        "server.port=0",
                        // As Spring Boot has it on Kubernetes.
                        "server.forward-headers-strategy=native",
                        "redtier.command-timeout=10s")
                .run()) {
            Instances.awaitConnected(shop.getBean(Redtier.class));

            HttpResponse<String> first = get(shop, "/limited/a");
            assertThat(first.body()).isEqualTo("a");
            assertThat(first.headers().firstValue("RateLimit")).isPresent();
            assertThat(get(shop, "/limited;v=1/b").body()).isEqualTo("b");
            assertRefused(get(shop, "/limited/c"), "per-client");
            HttpResponse<String> grpc = get(shop, "/limited/c", "Content-Type", "application/grpc");
            assertThat(grpc.statusCode()).isEqualTo(200);
            assertThat(grpc.headers().firstValue("grpc-status")).hasValue("8");

            assertThat(get(shop, "/exports/ann").body()).isEqualTo("report of ann");
            assertRefused(get(shop, "/exports/ann"), "exports");
            assertThat(get(shop, "/exports/bob").statusCode()).isEqualTo(200);

            String token = "Bearer " + SpringWebIT.KEY.sign(KeyServer.payload("'sub': 'ann'"));
            assertThat(get(shop, "/exports/members-a").statusCode()).isEqualTo(401);
            assertThat(get(shop, "/exports/members-a", "Authorization", token).statusCode())
                    .isEqualTo(200);
            assertRefused(get(shop, "/exports/members-b", "Authorization", token), "per-user");

            Chat.verify(shop);
        }
    }

    @Test
    void aLockIsHeldForEachSubscription() {
        try (ConfigurableApplicationContext shop = new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .properties("redtier.command-timeout=10s")
                .run()) {
            Redtier redtier = shop.getBean(Redtier.class);
            Instances.awaitConnected(redtier);
            Mono<String> payment = shop.getBean(Items.class).pay("7");
            assertThat(payment.block()).isEqualTo("paid");

            LockHandle held = redtier.lock("payment").acquire("7");
            assertThatThrownBy(payment::block).isInstanceOf(LockNotAcquiredException.class);
            held.close();
            assertThat(payment.block()).isEqualTo("paid");
        }
    }

    /** Beside Tomcat, which Spring Boot would take. Its package is another in Spring Boot 3 than in 4. */
    static Class<?> netty() {
        ClassLoader loader = SpringWebFluxIT.class.getClassLoader();
        String former = "org.springframework.boot.web.embedded.netty.NettyReactiveWebServerFactory";
        return ClassUtils.resolveClassName(
                ClassUtils.isPresent(former, loader)
                        ? former
                        : "org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory",
                loader);
    }

    private static void assertRefused(HttpResponse<String> response, String limit) {
        assertThat(response.statusCode()).isEqualTo(429);
        assertThat(response.headers().firstValue("Retry-After")).isPresent();
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/problem+json");
        assertThat(response.body()).contains("\"limit\":\"" + limit + "\"");
    }

    private static HttpResponse<String> get(ConfigurableApplicationContext shop, String path) throws Exception {
        return get(shop, path, "Content-Type", "text/plain");
    }

    private static HttpResponse<String> get(
            ConfigurableApplicationContext shop, String path, String header, String value) throws Exception {
        String port = shop.getEnvironment().getProperty("local.server.port");
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                                .header(header, value)
                                // Anybody can write it.
                                .header("X-Forwarded-For", "203.0.113." + path.length())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
