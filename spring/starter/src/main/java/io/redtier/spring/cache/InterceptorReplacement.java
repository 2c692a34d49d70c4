package io.redtier.spring.cache;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.Environment;

/** Replaces the interceptor of {@code @EnableCaching}. A subclass that the application has defined stays. */
record InterceptorReplacement(BeanFactory beans) implements BeanPostProcessor, PriorityOrdered {
    /** Before other post-processors are created, because that creates the advisors and their interceptors. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean.getClass() != CacheInterceptor.class) {
            return bean;
        }
        // Beans with configuration properties cannot be created this early.
        boolean requireSync = beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class)
                .getProperty("redtier.cache.require-sync", Boolean.class, false);
        RedtierCacheInterceptor replacement = new RedtierCacheInterceptor((CacheInterceptor) bean, requireSync);
        replacement.setBeanFactory(beans);
        return replacement;
    }
}
