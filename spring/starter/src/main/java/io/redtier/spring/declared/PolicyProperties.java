package io.redtier.spring.declared;

import io.redtier.runtime.declared.DeclaredPolicies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Collects the properties that declare policies, with the names of caches as they were written. */
public final class PolicyProperties {
    private PolicyProperties() {}

    /** Returns them in ascending precedence, with their placeholders resolved. */
    public static Map<String, String> of(ConfigurableEnvironment environment) {
        return collect(environment, property -> true);
    }

    /** Returns the properties without the address and credentials of Redis, whose placeholders a test may not define. */
    public static Map<String, String> withoutConnection(ConfigurableEnvironment environment) {
        return collect(environment, property -> !property.matches("redtier\\.redis\\.(address|username|password)"));
    }

    private static Map<String, String> collect(ConfigurableEnvironment environment, Predicate<String> wanted) {
        List<PropertySource<?>> sources =
                new ArrayList<>(environment.getPropertySources().stream().toList());
        Collections.reverse(sources);
        Map<String, String> properties = new LinkedHashMap<>();
        for (PropertySource<?> source : sources) {
            if (!(source instanceof EnumerablePropertySource<?> listed)) {
                continue;
            }
            for (String name : listed.getPropertyNames()) {
                boolean variable = source instanceof SystemEnvironmentPropertySource;
                String property = variable ? name.toLowerCase(Locale.ROOT).replace('_', '.') : name;
                Object value = DeclaredPolicies.reads(property, variable) ? listed.getProperty(name) : null;
                if (value != null && wanted.test(property)) {
                    properties.remove(property);
                    properties.put(property, value.toString());
                }
            }
        }
        properties.replaceAll((property, value) -> environment.resolveRequiredPlaceholders(value));
        return properties;
    }
}
