package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Which requests the filters of Spring MVC and WebFlux count. */
class ProbesAndStatusesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private String url;

    @RestController
    static class Endpoints {
        @GetMapping({"/page", "/livez", "/started", "/actuator/health", "/actuator/health/*"})
        public String page() {
            return "up";
        }

        @GetMapping("/login/{status}")
        public ResponseEntity<String> login(@PathVariable("status") int status) {
            return ResponseEntity.status(status).body("done");
        }

        @GetMapping("/login/later/{status}")
        public CompletableFuture<ResponseEntity<String>> later(@PathVariable("status") int status) {
            return CompletableFuture.completedFuture(login(status));
        }
    }

    private static String[] limit(String name, String... fields) {
        return Stream.concat(
                        Stream.of("algorithm=fixed-window", "rate.limit=2", "rate.window=1h", "key=constant:all"),
                        Stream.of(fields))
                .map(field -> "redtier.limits." + name + "." + field)
                .toArray(String[]::new);
    }

    private int get(String path) {
        return HTTP.sendAsync(HttpRequest.newBuilder(URI.create(url + path)).build(), BodyHandlers.discarding())
                .join()
                .statusCode();
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void probesAndSuccessfulLoginsAreNotCounted(WebApplicationType type) {
        try (ConfigurableApplicationContext app =
                Applications.start(Applications.builder(REDIS.server(), Endpoints.class)
                        .web(type)
                        .properties(
                                "server.servlet.context-path=/shop",
                                "spring.webflux.base-path=/shop",
                                "management.endpoint.health.probes.add-additional-paths=true",
                                "management.endpoint.health.group.startup.additional-path=server:/started")
                        .properties(limit("all", "when.not-paths=/shop/login/**"))
                        .properties(limit("wildcard", "when.paths=/**,/shop/**", "when.not-paths=/shop/login/**"))
                        .properties(limit("named", "when.paths=/shop/actuator/*/readiness"))
                        .properties(limit("logins", "when.paths=/shop/login/**", "when.statuses=401,403")))) {
            url = "http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port") + "/shop";

            assertThat(Stream.of("/page", "/page", "/page", "/actuator/health/other")
                            .map(this::get))
                    .containsExactly(200, 200, 429, 429);
            assertThat(Stream.of("/actuator/health", "/actuator/health/liveness", "/livez", "/started")
                            .map(this::get))
                    .containsOnly(200);
            assertThat(Stream.generate(() -> get("/actuator/health/readiness")).limit(3))
                    .containsExactly(200, 200, 429);

            for (String login : List.of("200", "200", "later/200", "later/200", "401", "later/403")) {
                // A refund may arrive after its response.
                eventually().until(() -> login.endsWith(String.valueOf(get("/login/" + login))));
            }
            assertThat(get("/login/200")).isEqualTo(429);
        }
    }
}
