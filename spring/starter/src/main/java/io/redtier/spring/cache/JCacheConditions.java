package io.redtier.spring.cache;

import java.util.Arrays;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Decides when the cache manager is defined. Spring Boot creates the JCache manager, which Hibernate's second-level cache
 * needs, only if no Spring cache manager exists yet. With a JCache provider, Redtier's therefore comes after Spring Boot's.
 */
final class JCacheConditions {
    private JCacheConditions() {}

    private static boolean usesJCache(ConditionContext context) {
        ClassLoader loader = context.getClassLoader();
        // Spring Boot's own configuration does not start with a type that it does not know.
        return !context.getEnvironment().containsProperty("spring.cache.type")
                && ClassUtils.isPresent("javax.cache.Caching", loader)
                && loader.getResource("META-INF/services/javax.cache.spi.CachingProvider") != null;
    }

    static final class WithoutJCache implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !usesJCache(context);
        }
    }

    /** Matches if there is a JCache provider, and the application defines no cache manager itself. */
    static final class AfterJCache implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            ConfigurableListableBeanFactory beans = context.getBeanFactory();
            return usesJCache(context)
                    && Arrays.stream(beans.getBeanNamesForType(CacheManager.class, true, false))
                            .allMatch(name -> isOfSpringBoot(beans, name));
        }

        static boolean isOfSpringBoot(ConfigurableListableBeanFactory beans, String name) {
            String factory = beans.containsBeanDefinition(name)
                    ? beans.getBeanDefinition(name).getFactoryBeanName()
                    : null;
            return factory != null && factory.startsWith("org.springframework.boot.");
        }
    }
}
