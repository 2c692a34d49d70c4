package io.redtier.spring.tracing;

import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.Tracer;
import io.redtier.spring.RedtierBuilderCustomizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Traces the library in an application that has Micrometer Tracing. */
@AutoConfiguration
@ConditionalOnClass(Tracer.class)
@ConditionalOnProperty(name = "redtier.enabled", matchIfMissing = true)
public class RedtierTracingAutoConfiguration {

    /** Runs first, so that a customizer of the application can replace the tracing. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    RedtierBuilderCustomizer redtierTracingCustomizer(
            ObjectProvider<ObservationRegistry> registries, ObjectProvider<Tracer> tracers) {
        return builder -> {
            Tracer tracer = tracers.getIfUnique();
            ObservationRegistry registry = registries.getIfUnique();
            if (tracer != null && !tracer.equals(Tracer.NOOP) && registry != null) {
                builder.internal(internal -> internal.tracing = new ObservationTracing(registry, tracer));
            }
        };
    }

    /** Timers of these observations would count only sampled calls. The library's own metrics count all calls. */
    @Bean
    static MeterFilter redtierTracingMeterFilter() {
        return MeterFilter.denyNameStartsWith(ObservationTracing.PREFIX);
    }
}
