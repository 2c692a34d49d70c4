package io.redtier.quarkus.tracing;

import io.opentelemetry.api.OpenTelemetry;
import io.redtier.runtime.trace.OpenTelemetryTracing;
import io.redtier.runtime.trace.Tracing;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.config.ConfigProvider;

/** Provides the library's tracing. It is a bean only in applications with quarkus-opentelemetry. */
@Singleton
public class TracingProducer {

    @Produces
    @Singleton
    Tracing tracing(Instance<OpenTelemetry> openTelemetry) {
        boolean disabled = ConfigProvider.getConfig()
                .getOptionalValue("quarkus.otel.sdk.disabled", Boolean.class)
                .orElse(false);
        return disabled || !openTelemetry.isResolvable() ? Tracing.NONE : OpenTelemetryTracing.of(openTelemetry.get());
    }
}
