package io.redtier.runtime;

import io.opentelemetry.api.OpenTelemetry;
import io.redtier.runtime.trace.OpenTelemetryTracing;
import io.redtier.runtime.trace.Tracing;
import java.util.Objects;

/**
 * Selects where the library reports its spans. Applications with the OpenTelemetry agent, the Spring Boot starter or the
 * Quarkus extension do not need this class. Immutable.
 *
 * <pre>{@code
 * Redtier.builder().tracing(RedtierTracing.of(openTelemetry)).build();
 * }</pre>
 */
public final class RedtierTracing {
    final Tracing tracing;

    private RedtierTracing(Tracing tracing) {
        this.tracing = tracing;
    }

    /** Returns the tracing for an OpenTelemetry SDK that the application has configured. */
    public static RedtierTracing of(OpenTelemetry openTelemetry) {
        return new RedtierTracing(OpenTelemetryTracing.of(Objects.requireNonNull(openTelemetry, "openTelemetry")));
    }

    /** Returns the setting that creates no spans and propagates no context, even with the agent. */
    public static RedtierTracing none() {
        return new RedtierTracing(Tracing.NONE);
    }
}
