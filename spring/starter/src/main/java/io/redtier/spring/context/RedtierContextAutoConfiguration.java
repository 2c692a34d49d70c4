package io.redtier.spring.context;

import io.redtier.spring.RedtierBuilderCustomizer;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.task.TaskDecorator;
import org.springframework.util.ClassUtils;

/** Gives the library's threads the application's class loader, and gives loads the context of their callers. */
@AutoConfiguration
public class RedtierContextAutoConfiguration {
    private static final String MICROMETER = "io.micrometer.context.ContextSnapshotFactory";

    /** Runs first, so that a customizer of the application can replace both settings. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    RedtierBuilderCustomizer redtierContextCustomizer(ApplicationContext context) {
        return builder -> {
            if (context.getClassLoader() != null) {
                builder.classLoader(context.getClassLoader());
            }
            boolean micrometer = ClassUtils.isPresent(MICROMETER, RedtierBuilderCustomizer.class.getClassLoader());
            String[] decorators =
                    BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, TaskDecorator.class, true, false);
            if (micrometer || decorators.length > 0) {
                builder.contextPropagation(new SpringContextPropagation(
                        micrometer ? new RegisteredThreadLocals() : task -> task,
                        context.getBeanProvider(TaskDecorator.class)));
            }
        };
    }
}
