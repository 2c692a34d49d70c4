package io.redtier.sidecar.trace;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.autoconfigure.AutoConfiguredOpenTelemetrySdk;
import io.opentelemetry.sdk.resources.Resource;
import io.redtier.runtime.trace.OpenTelemetryTracing;
import io.redtier.runtime.trace.Tracing;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the OpenTelemetry SDK. Its batch processor exports in the background, and drops spans while its queue is full, so a
 * slow collector delays no request.
 */
final class OtlpExport implements TraceExport {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpExport.class);
    private static final AttributeKey<String> SERVICE_NAME = AttributeKey.stringKey("service.name");
    private static final int FLUSH_SECONDS = 2;

    private final Program program;
    private final OpenTelemetrySdk sdk;

    private OtlpExport(Program program, OpenTelemetrySdk sdk) {
        this.program = program;
        this.sdk = sdk;
    }

    /** A mistake in the settings disables tracing. It must not keep the app's pod from starting. */
    static TraceExport start(Program program, TraceSettings settings) {
        try {
            return new OtlpExport(
                    program,
                    AutoConfiguredOpenTelemetrySdk.builder()
                            .disableShutdownHook()
                            .addPropertiesSupplier(settings::properties)
                            .addPropertiesCustomizer(given -> {
                                ExportValidation.check(given);
                                return TraceSettings.FIXED;
                            })
                            .addResourceCustomizer((resource, given) -> named(resource, program))
                            .build()
                            .getOpenTelemetrySdk());
        } catch (RuntimeException e) {
            LOG.error(
                    "tracing is disabled, because an OTEL_* variable is invalid: {}; correct it",
                    TraceSettings.withoutHeaders(e.getMessage()));
            return NONE;
        }
    }

    private static Resource named(Resource resource, Program program) {
        String name = resource.getAttribute(SERVICE_NAME);
        return name == null || name.startsWith("unknown_service")
                ? resource.toBuilder().put(SERVICE_NAME, program.serviceName).build()
                : resource;
    }

    @Override
    public RequestSpans forEventLoop() {
        return new SampledRequests(sdk.getTracer("io.redtier"), program);
    }

    @Override
    public Tracing forLibrary() {
        return OpenTelemetryTracing.of(sdk);
    }

    @Override
    public void close() {
        sdk.shutdown().join(FLUSH_SECONDS, TimeUnit.SECONDS);
    }
}
