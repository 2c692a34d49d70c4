package io.redtier.spring.webflux;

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
import org.springframework.web.server.WebFilter;

/** Limits the requests of an application on Spring WebFlux. */
@AutoConfiguration(after = RedtierAutoConfiguration.class)
@ConditionalOnBean(Redtier.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
@ConditionalOnClass(WebFilter.class)
public class RedtierWebFluxAutoConfiguration {

    @Bean
    @ConditionalOnProperty(name = "redtier.filter.enabled", matchIfMissing = true)
    RateLimitWebFilter redtierRateLimitWebFilter(
            Redtier redtier, RedtierProperties properties, Environment environment, BeanFactory beans) {
        RedtierProperties.Filter filter = properties.filter();
        return new RateLimitWebFilter(
                redtier.asyncLimiter(),
                redtier.internals().limiter()::costHeaders,
                filter.trustedProxies().stream().map(Network::parse).toList(),
                redtier.internals().untrustedProxies(),
                ProbeEndpoints.ofWebFlux(environment),
                new AppCors(beans),
                filter.order());
    }

    @Bean
    EventLoopDispatch redtierEventLoopDispatch() {
        return new EventLoopDispatch();
    }

    @Bean
    RefusalHandler redtierRefusalHandler() {
        return new RefusalHandler();
    }

    @Bean
    RejectionAdvice.OfLimits redtierLimitAdvice(ApplicationContext context) {
        return new RejectionAdvice.OfLimits(new ApplicationHandlers(context));
    }

    @Bean
    RejectionAdvice.OfLocks redtierLockAdvice(ApplicationContext context) {
        return new RejectionAdvice.OfLocks(new ApplicationHandlers(context));
    }

    @Bean
    RejectionAdvice.OfLoads redtierLoadAdvice(ApplicationContext context) {
        return new RejectionAdvice.OfLoads(new ApplicationHandlers(context));
    }
}
