package io.redtier.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;

/** The test annotations take policies from properties if the class path has no policy document. */
class PoliciesFromPropertiesTest {
    private static final String DEFAULT = "redtier/policies.json";
    private static final String[] PROPERTIES = {
        "redtier.caches.prices.ttl=1h", "redtier.redis.address=${SET_ONLY_IN_PRODUCTION}"
    };

    private static ApplicationContextRunner application(String policies) {
        return new ApplicationContextRunner()
                .withInitializer(context -> new TestRedtierContextCustomizer(policies, "default", "", false)
                        .customizeContext(context, null));
    }

    private static ApplicationContextRunner withoutDocument() {
        return application(DEFAULT)
                .withClassLoader(new FilteredClassLoader(
                        new ClassPathResource(DEFAULT), new ClassPathResource("redtier/policies.yaml")));
    }

    @Test
    void usesThePropertiesWithoutADocument() {
        withoutDocument().withPropertyValues(PROPERTIES).run(context -> {
            Redtier redtier = context.getBean(Redtier.class);
            redtier.cache("prices", String.class).put("42", "cached");

            assertThat(redtier.cache("prices", String.class)
                            .get("42", key -> "loaded")
                            .value())
                    .isEqualTo("cached");
        });
    }

    @Test
    void aDocumentReplacesTheProperties() {
        application(DEFAULT).withPropertyValues(PROPERTIES).run(context -> assertThat(
                        context.getBean(Redtier.class).document().orElseThrow().caches())
                .containsOnlyKeys("products"));
    }

    @Test
    void aMisspelledDocumentIsNotReplacedByTheProperties() {
        application("typo.json").withPropertyValues(PROPERTIES).run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining("typo.json is not on the class path"));
    }

    @Test
    void withoutAnyPolicyTheErrorNamesBothSources() {
        withoutDocument().run(context -> assertThat(context)
                .getFailure()
                .hasStackTraceContaining(DEFAULT)
                .hasStackTraceContaining("redtier.caches.<name>.ttl"));
    }
}
