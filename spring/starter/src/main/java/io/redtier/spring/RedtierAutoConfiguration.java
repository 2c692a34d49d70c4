package io.redtier.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Redtier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;

/** Gives an application the library. */
@AutoConfiguration
@EnableConfigurationProperties({RedtierProperties.class, RedtierCacheProperties.class, RedtierWorkerProperties.class})
public class RedtierAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnProperty(name = "redtier.enabled", matchIfMissing = true)
    Redtier redtier(
            RedtierProperties properties,
            RedtierCacheProperties caches,
            RedtierWorkerProperties workers,
            ConfigurableEnvironment environment,
            ObjectProvider<MeterRegistry> meters,
            ObjectProvider<RedtierBuilderCustomizer> customizers) {
        Redtier.Builder builder = Redtier.builder().workerShutdownTimeout(workers.shutdownTimeout());
        meters.ifAvailable(builder::meterRegistry);
        properties.applyTo(builder);
        builder.objectCaches(caches.settings()).declaredPolicies(PolicyProperties.of(environment));
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.build();
    }

    @Bean
    IssuerKeysReadiness redtierIssuerKeysReadiness() {
        return new IssuerKeysReadiness();
    }

    @Bean
    WorkerLifecycle redtierWorkerLifecycle(ApplicationContext context) {
        return new WorkerLifecycle(context);
    }
}
