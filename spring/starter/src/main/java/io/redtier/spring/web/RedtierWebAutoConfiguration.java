package io.redtier.spring.web;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.Network;
import io.redtier.spring.RedtierAutoConfiguration;
import io.redtier.spring.RedtierProperties;
import io.redtier.spring.http.ApplicationHandlers;
import io.redtier.spring.http.ProbeEndpoints;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.web.servlet.DispatcherServlet;

/** Limits the requests of an application on Spring MVC. */
@AutoConfiguration(after = RedtierAutoConfiguration.class)
@ConditionalOnBean(Redtier.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnClass(DispatcherServlet.class)
public class RedtierWebAutoConfiguration {

    @Bean
    @ConditionalOnProperty(name = "redtier.filter.enabled", matchIfMissing = true)
    RateLimitFilter redtierRateLimitFilter(
            Redtier redtier, RedtierProperties properties, Environment environment, BeanFactory beans) {
        RedtierProperties.Filter filter = properties.filter();
        return new RateLimitFilter(
                redtier.internals().limiter(),
                filter.trustedProxies().stream().map(Network::parse).toList(),
                redtier.internals().untrustedProxies(),
                ProbeEndpoints.ofServlet(environment),
                new AppCors(beans),
                filter.order());
    }

    @Bean
    RefusalResolver redtierRefusalResolver() {
        return new RefusalResolver();
    }

    @Bean
    RejectionResolver redtierRejectionResolver(ApplicationContext context, RefusalResolver answers) {
        return new RejectionResolver(new ApplicationHandlers(context), answers);
    }
}
