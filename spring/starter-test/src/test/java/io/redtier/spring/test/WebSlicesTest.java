package io.redtier.spring.test;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RateLimited;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.spring.RedtierBuilderCustomizer;
import jakarta.servlet.Filter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.autoconfigure.OverrideAutoConfiguration;
import org.springframework.boot.test.context.PropertyMapping;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webflux.autoconfigure.WebFluxAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.test.web.servlet.client.MockMvcWebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;
import tools.jackson.databind.json.JsonMapper;

/** Tests slices that are composed like those of Spring Boot 3, which disable both auto-configuration and caches. */
class WebSlicesTest {
    @Retention(RetentionPolicy.RUNTIME)
    @interface AutoConfigureCache {
        @PropertyMapping("spring.cache.type")
        String cacheProvider() default "none";
    }

    @Retention(RetentionPolicy.RUNTIME)
    @OverrideAutoConfiguration(enabled = false)
    @ImportAutoConfiguration({WebMvcAutoConfiguration.class, WebFluxAutoConfiguration.class})
    @AutoConfigureCache
    @interface WebSlice {}

    @EnableAutoConfiguration
    @EnableCaching
    static class Shop {
        final List<PolicyDocument> documents = new CopyOnWriteArrayList<>();

        @Bean
        RedtierBuilderCustomizer customizer() {
            return builder -> builder.onPolicyChange(documents::add);
        }

        @Bean
        Routes routes() {
            return new Routes();
        }
    }

    @RestController
    static class Routes {
        @GetMapping("/search")
        public void search() {}

        @GetMapping("/export")
        @RateLimited("exports")
        public void export() {}

        @Cacheable("products")
        public UUID cached() {
            return UUID.randomUUID();
        }

        @Cacheable("undeclared")
        public UUID local() {
            return UUID.randomUUID();
        }
    }

    @AutoConfigureTestRedtier(policies = "web-policies.json")
    abstract static class Checks {
        @Autowired
        ApplicationContext context;

        WebTestClient client() {
            return context instanceof WebApplicationContext servlet
                    ? MockMvcWebTestClient.bindToApplicationContext(servlet)
                            .filters(context.getBeansOfType(Filter.class)
                                    .values()
                                    .toArray(Filter[]::new))
                            .build()
                    : WebTestClient.bindToApplicationContext(context).build();
        }

        @Test
        void theFilterAndTheAnnotationLimitRequests() {
            WebTestClient client =
                    client().mutate().responseTimeout(Duration.ofMinutes(1)).build();
            for (String path : List.of("/search", "/export")) {
                client.get().uri(path).exchange().expectStatus().isOk();
                client.get().uri(path).exchange().expectStatus().isEqualTo(429);
            }
        }

        @Test
        void cachesFollowTheirPolicyOrTheFallback() {
            Routes routes = context.getBean(Routes.class);
            List<UUID> first = List.of(routes.cached(), routes.local());
            assertThat(List.of(routes.cached(), routes.local())).isEqualTo(first);
        }

        @Test
        void customizersApply() {
            eventually().untilAsserted(() -> assertThat(context.getBean(Shop.class).documents)
                    .hasSize(1));
        }

        @Test
        void optionalAutoConfigurationsAndTheJsonMapperArePresent() {
            assertThat(context.getBeansOfType(RedtierBuilderCustomizer.class)).containsKey("redtierTracingCustomizer");
            assertThat(context.getBeansOfType(JsonMapper.class)).hasSize(1);
        }
    }

    @Nested
    @WebSlice
    @SpringBootTest(classes = Shop.class, properties = "redtier.cache.fallback=local")
    class SpringMvc extends Checks {}

    @Nested
    @WebSlice
    @SpringBootTest(
            classes = Shop.class,
            properties = {"redtier.cache.fallback=local", "spring.main.web-application-type=reactive"})
    class WebFlux extends Checks {}

    @Nested
    @SpringBootTest(classes = Shop.class, properties = "redtier.cache.fallback=local")
    class WholeApplication extends Checks {}

    @Test
    void aTestKeepsTheCacheTypeThatItDeclares() {
        @WebSlice
        @AutoConfigureTestRedtier
        @AutoConfigureCache
        class Uncached {}

        assertThat(new SliceCaches().createContextCustomizer(Uncached.class, List.of()))
                .isNull();
    }
}
