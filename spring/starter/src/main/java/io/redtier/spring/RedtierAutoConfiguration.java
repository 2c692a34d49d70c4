package io.redtier.spring;

import io.redtier.runtime.Redtier;
import io.redtier.spring.declared.PolicyProperties;
import org.springframework.beans.factory.BeanFactory;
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
            RedtierWorkerProperties workers,
            ConfigurableEnvironment environment,
            BeanFactory beans) {
        Redtier.Builder builder = Redtier.builder().workerShutdownTimeout(workers.shutdownTimeout());
        properties.applyTo(builder);
        builder.declaredPolicies(PolicyProperties.of(environment));
        return BuilderSettings.apply(builder, beans).build();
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
