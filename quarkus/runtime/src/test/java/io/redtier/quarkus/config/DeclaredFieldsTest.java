package io.redtier.quarkus.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.declared.PolicyFields;
import io.smallrye.config.WithName;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeclaredFieldsTest {
    private static final Map<String, Class<?>> MAPPINGS = Map.of(
            "caches", DeclaredCaches.Entry.class,
            "locks", DeclaredLocks.Entry.class,
            "queues", DeclaredQueues.Entry.class,
            "limits", DeclaredLimits.Entry.class);

    @Test
    void theMappingsHaveExactlyTheFieldsOfThePolicyDocument() {
        for (String section : PolicyFields.sections()) {
            assertThat(Arrays.stream(MAPPINGS.get(section).getMethods()).map(DeclaredFieldsTest::property))
                    .as(section)
                    .containsExactlyInAnyOrderElementsOf(PolicyFields.of(section).stream()
                            .map(PolicyFields.Field::property)
                            .toList());
        }
    }

    private static String property(Method method) {
        WithName name = method.getAnnotation(WithName.class);
        return name == null ? method.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT) : name.value();
    }
}
