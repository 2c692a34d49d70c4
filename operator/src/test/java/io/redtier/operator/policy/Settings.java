package io.redtier.operator.policy;

import io.quarkus.runtime.configuration.DurationConverter;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.webhook.InjectionSettings;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;

/** The operator's settings as they are by default, but for what a test changes. */
public record Settings(OperatorConfig operator, PolicySettings policy, InjectionSettings injection) {

    private static final int PRIORITY = 200;

    public static Settings with(Map<String, String> changes) {
        SmallRyeConfig config = new SmallRyeConfigBuilder()
                .withConverter(Duration.class, PRIORITY, new DurationConverter())
                .withMapping(OperatorConfig.class)
                .withMapping(PolicySettings.class)
                .withMapping(InjectionSettings.class)
                .withSources(new PropertiesConfigSource(changes, "test", PRIORITY))
                .build();
        return new Settings(
                config.getConfigMapping(OperatorConfig.class),
                config.getConfigMapping(PolicySettings.class),
                config.getConfigMapping(InjectionSettings.class));
    }
}
