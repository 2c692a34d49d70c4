package io.redtier.quarkus.config;

import io.redtier.runtime.declared.DeclaredPolicies;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigValue;

/** Collects the properties that declare policies. */
public final class PolicyProperties {
    private PolicyProperties() {}

    /** Returns those of the active profile, with their expressions resolved. */
    public static Map<String, String> of(Config config) {
        Map<String, String> properties = new TreeMap<>();
        for (String name : config.getPropertyNames()) {
            if (DeclaredPolicies.reads(name, false)) {
                ConfigValue value = config.getConfigValue(name);
                boolean isVariable = String.valueOf(value.getSourceName()).contains("EnvConfigSource");
                if (value.getValue() != null && DeclaredPolicies.reads(name, isVariable)) {
                    properties.put(name, value.getValue());
                }
            }
        }
        return properties;
    }
}
