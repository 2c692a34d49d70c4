package io.redtier.spring.method;

import io.redtier.runtime.Redtier;
import io.redtier.spring.RedtierAutoConfiguration;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;

/** Carries out the annotations RateLimited and Locked on the beans of an application. */
@AutoConfiguration(after = RedtierAutoConfiguration.class)
@ConditionalOnBean(Redtier.class)
@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
public class RedtierMethodAutoConfiguration {

    /** Before transactions and caches, which come last by default: a lock must outlast the commit. */
    private static final int ORDER = Ordered.LOWEST_PRECEDENCE - 100;

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor redtierMethodAdvisor(BeanFactory beans, ObjectProvider<Redtier> redtier) {
        GuardedMethods methods = new GuardedMethods(beans);
        DefaultPointcutAdvisor advisor =
                new DefaultPointcutAdvisor(methods, new MethodGuard(methods, redtier::getObject));
        advisor.setOrder(ORDER);
        return advisor;
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static IneffectiveAnnotations redtierIneffectiveAnnotations(ListableBeanFactory beans) {
        return new IneffectiveAnnotations(beans);
    }
}
