package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.CrossOrigin;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.reactive.CorsWebFilter;
import org.springframework.web.filter.CorsFilter;
import org.springframework.web.reactive.config.WebFluxConfigurer;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** A page of another origin can read the filter's rejections, however the app allows that origin. */
class CorsRejectionsIT {
    private static final String PAGE = "https://shop.example";
    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final String POLICIES = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["%s"]}},
             "limits": {"all": {"cluster": "shop/shop", "policy": "shop/limits", "keyPrefix": "rl:", "algorithm": "SlidingWindowLog",
               "rate": {"limit": 1, "window": "1h"}, "key": [{"from": "Header", "name": "X-User"}]}}}
            """;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @RestController
    static class Pages {
        @GetMapping({"/mapped", "/filtered", "/closed"})
        public String page() {
            return "page";
        }

        @CrossOrigin(PAGE)
        @GetMapping("/annotated")
        public String annotated() {
            return "page";
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Shop {
        @Bean
        Pages pages() {
            return new Pages();
        }

        @Bean
        RedtierBuilderCustomizer policies() {
            byte[] json = POLICIES.formatted(REDIS.server().address()).getBytes(StandardCharsets.UTF_8);
            return builder -> builder.document(PolicyDocuments.read(json));
        }

        @Bean
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        FilterRegistrationBean<CorsFilter> servletFilter() {
            return new FilterRegistrationBean<>(new CorsFilter(request -> rulesOf(request.getRequestURI())));
        }

        @Bean
        CorsWebFilter reactiveFilter() {
            return new CorsWebFilter(
                    exchange -> rulesOf(exchange.getRequest().getPath().value()));
        }

        @Bean
        WebMvcConfigurer servletMappings() {
            return new WebMvcConfigurer() {
                @Override
                public void addCorsMappings(CorsRegistry registry) {
                    registry.addMapping("/mapped").allowedOrigins(PAGE);
                }
            };
        }

        @Bean
        WebFluxConfigurer reactiveMappings() {
            return new WebFluxConfigurer() {
                @Override
                public void addCorsMappings(org.springframework.web.reactive.config.CorsRegistry registry) {
                    registry.addMapping("/mapped").allowedOrigins(PAGE);
                }
            };
        }

        private static CorsConfiguration rulesOf(String path) {
            return path.equals("/filtered") ? new CorsConfiguration().setAllowedOriginPatterns(List.of(PAGE)) : null;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void aRejectionHasTheCorsHeadersOfAnAllowedResponse(WebApplicationType type) throws Exception {
        SpringApplicationBuilder app = new SpringApplicationBuilder(Shop.class)
                .web(type)
                .properties("server.port=0", "redtier.command-timeout=10s");
        if (type == WebApplicationType.REACTIVE) {
            app.initializers(context -> ((GenericApplicationContext) context).registerBean(SpringWebFluxIT.netty()));
        }
        try (ConfigurableApplicationContext shop = app.run()) {
            Instances.awaitConnected(shop.getBean(Redtier.class));
            for (String path : List.of("/mapped", "/annotated", "/filtered", "/closed")) {
                List<String> expected = path.equals("/closed") ? List.of() : List.of(PAGE);
                for (int status : new int[] {200, 429}) {
                    HttpResponse<String> response = get(shop, path, type + path, PAGE);
                    assertThat(response.statusCode()).as(path).isEqualTo(status);
                    assertThat(response.headers().allValues(ALLOW_ORIGIN))
                            .as("%s with status %d", path, status)
                            .isEqualTo(expected);
                }
                HttpResponse<String> foreign = get(shop, path, type + path, "https://other.example");
                assertThat(foreign.statusCode()).as(path).isEqualTo(429);
                assertThat(foreign.body()).as(path).startsWith("{");
                assertThat(foreign.headers().allValues(ALLOW_ORIGIN)).as(path).isEmpty();
            }
        }
    }

    private static HttpResponse<String> get(
            ConfigurableApplicationContext shop, String path, String user, String origin) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port") + path);
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(uri)
                                .headers("Origin", origin, "X-User", user)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }
}
