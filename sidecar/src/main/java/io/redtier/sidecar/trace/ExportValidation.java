package io.redtier.sidecar.trace;

import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Rejects settings that the SDK accepts, but that exhaust the heap, keep a CPU busy or fail every export. Pure. */
final class ExportValidation {
    /** A queued span takes about 0.7 KB of a heap of 64 MiB. */
    private static final int MAX_SPANS = 16_384;

    private ExportValidation() {}

    /** Throws an {@link IllegalArgumentException} that names the variable, and omits its value. */
    static void check(ConfigProperties settings) {
        for (String size : List.of("otel.bsp.max.queue.size", "otel.bsp.max.export.batch.size")) {
            require(settings.getInt(size, 0) <= MAX_SPANS, size, "must be at most " + MAX_SPANS);
        }
        String delay = "otel.bsp.schedule.delay";
        require(settings.getDuration(delay, Duration.ofMillis(1)).toMillis() >= 1, delay, "must be at least 1 ms");
        for (String headers : List.of("otel.exporter.otlp.headers", "otel.exporter.otlp.traces.headers")) {
            require(
                    settings.getMap(headers).entrySet().stream().allMatch(ExportValidation::isHeader),
                    headers,
                    "must have names without spaces, and percent-encoded values of printable ASCII characters");
        }
    }

    private static boolean isHeader(Map.Entry<String, String> header) {
        try {
            return header.getKey().matches("\\p{Graph}+")
                    && URLDecoder.decode(header.getValue(), StandardCharsets.UTF_8)
                            .matches("[\\t\\p{Print}]*");
        } catch (IllegalArgumentException invalidEscape) {
            return false;
        }
    }

    private static void require(boolean valid, String property, String rule) {
        if (!valid) {
            throw new IllegalArgumentException(property.toUpperCase(Locale.ROOT).replace('.', '_') + " " + rule);
        }
    }
}
