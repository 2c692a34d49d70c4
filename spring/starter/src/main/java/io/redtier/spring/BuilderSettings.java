package io.redtier.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.Redtier;
import org.jetbrains.annotations.ApiStatus;
import org.springframework.beans.factory.BeanFactory;

/** Applies the settings that an application has both in production and on the in-memory Redis of a test. Not for applications. */
@ApiStatus.Internal
public final class BuilderSettings {
    private BuilderSettings() {}

    /** Applies the meter registry, the properties {@code redtier.cache.*} and then the customizers, and returns the builder. */
    public static Redtier.Builder apply(Redtier.Builder builder, BeanFactory beans) {
        beans.getBeanProvider(MeterRegistry.class).ifAvailable(builder::meterRegistry);
        beans.getBeanProvider(RedtierCacheProperties.class)
                .ifAvailable(caches -> builder.internal(internal -> internal.objectCaches = caches.settings()));
        beans.getBeanProvider(RedtierBuilderCustomizer.class)
                .orderedStream()
                .forEach(customizer -> customizer.customize(builder));
        return builder;
    }
}
