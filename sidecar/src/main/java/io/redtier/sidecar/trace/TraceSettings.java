package io.redtier.sidecar.trace;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Interprets the standard variables of OpenTelemetry. Pure. */
record TraceSettings(Map<String, String> environment) {
    /** Metrics are scraped and logs are collected from the container. The spans use W3C trace context directly. */
    static final Map<String, String> FIXED =
            Map.of("otel.metrics.exporter", "none", "otel.logs.exporter", "none", "otel.propagators", "tracecontext");

    /** Unlike in the SDK, the default is off, because no collector listens on localhost in most pods. */
    boolean isEnabled() {
        String exporter = value("OTEL_TRACES_EXPORTER");
        if (value("OTEL_SDK_DISABLED").equalsIgnoreCase("true") || exporter.equalsIgnoreCase("none")) {
            return false;
        }
        return !exporter.isEmpty()
                || !value("OTEL_EXPORTER_OTLP_ENDPOINT").isEmpty()
                || !value("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT").isEmpty();
    }

    /** Returns the variables as properties of the SDK. The default protocol is that of the specification. */
    Map<String, String> properties() {
        Map<String, String> properties = new HashMap<>(Map.of("otel.exporter.otlp.protocol", "http/protobuf"));
        environment.forEach((name, value) -> {
            if (name.startsWith("OTEL_") && !value.isBlank()) {
                properties.put(name.toLowerCase(Locale.ROOT).replace('_', '.'), value);
            }
        });
        return properties;
    }

    /** Returns an error of the SDK without the exporter's headers, which it quotes and which hold credentials. */
    static String withoutHeaders(String error) {
        return String.valueOf(error)
                .replaceFirst("(?s)(headers=).*", "$1<hidden>, which must have the form name=value");
    }

    private String value(String name) {
        return environment.getOrDefault(name, "").strip();
    }
}
