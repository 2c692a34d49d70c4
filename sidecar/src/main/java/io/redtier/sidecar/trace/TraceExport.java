package io.redtier.sidecar.trace;

import io.redtier.runtime.trace.Tracing;
import java.util.Map;

/** The tracing of one process. Must be closed; thread-safe. */
public interface TraceExport extends AutoCloseable {
    /** Traces nothing. Trace headers pass through unchanged. */
    TraceExport NONE = () -> RequestSpans.NONE;

    /** The program whose requests are traced. */
    enum Program {
        SIDECAR("redtier-sidecar"),
        RATE_LIMIT_SERVICE("redtier-ratelimit");

        final String serviceName;

        Program(String serviceName) {
            this.serviceName = serviceName;
        }
    }

    /** Returns the tracing that the {@code OTEL_*} variables ask for. Without tracing, no class of OpenTelemetry is loaded. */
    static TraceExport of(Program program, Map<String, String> environment) {
        TraceSettings settings = new TraceSettings(environment);
        return settings.isEnabled() ? OtlpExport.start(program, settings) : NONE;
    }

    /** Returns the spans of the requests of one event loop. */
    RequestSpans forEventLoop();

    /** Returns the tracing for the library, which serves the local API and runs the jobs. */
    default Tracing forLibrary() {
        return Tracing.NONE;
    }

    /** Sends the remaining spans, and waits a moment for the collector. */
    @Override
    default void close() {}
}
