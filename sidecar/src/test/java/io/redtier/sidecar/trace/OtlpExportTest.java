package io.redtier.sidecar.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.trace.TraceExport.Program;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpExportTest {

    @ParameterizedTest
    @CsvSource({
        "OTEL_EXPORTER_OTLP_HEADERS, Api-Key: hunter2, headers",
        "OTEL_EXPORTER_OTLP_HEADERS, api-key=hunter2%0A, OTEL_EXPORTER_OTLP_HEADERS",
        "OTEL_EXPORTER_OTLP_HEADERS, api-key=%hunter2, OTEL_EXPORTER_OTLP_HEADERS",
        "OTEL_EXPORTER_OTLP_TRACES_HEADERS, Basic hunter2=x, OTEL_EXPORTER_OTLP_TRACES_HEADERS",
        "OTEL_BSP_MAX_QUEUE_SIZE, 16385, OTEL_BSP_MAX_QUEUE_SIZE",
        "OTEL_BSP_MAX_EXPORT_BATCH_SIZE, 16385, OTEL_BSP_MAX_EXPORT_BATCH_SIZE",
        "OTEL_BSP_SCHEDULE_DELAY, 0s, OTEL_BSP_SCHEDULE_DELAY"
    })
    void anInvalidValueDisablesTracingWithoutLoggingCredentials(String variable, String value, String named) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream original = System.err;
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            assertThat(starts(variable, value)).isFalse();
        } finally {
            System.setErr(original);
        }

        assertThat(log.toString(UTF_8)).contains("tracing is disabled", named).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "OTEL_EXPORTER_OTLP_HEADERS, 'Authorization=Basic%20YTpi==, x-tenant=a b\n'",
        "OTEL_BSP_MAX_QUEUE_SIZE, 16384",
        "OTEL_BSP_SCHEDULE_DELAY, 1"
    })
    void aValidValueEnablesTracing(String variable, String value) {
        assertThat(starts(variable, value)).isTrue();
    }

    /** No span is created, so nothing is sent to the endpoint. */
    private static boolean starts(String variable, String value) {
        TraceExport export = TraceExport.of(
                Program.SIDECAR, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1", variable, value));
        export.close();
        return export instanceof OtlpExport;
    }
}
