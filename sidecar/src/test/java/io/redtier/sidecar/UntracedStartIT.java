package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UntracedStartIT {
    private static final Pattern LISTENING = Pattern.compile("listening on 127.0.0.1:(\\d+) ");

    @Test
    void withoutTracingTheSidecarLoadsNoClassOfOpenTelemetry(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Path classes = directory.resolve("classes");
        try (Origin app = new Origin()) {
            app.answer("/");
            ProcessBuilder builder = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Xlog:class+load:file=" + classes,
                            "-cp",
                            System.getProperty("java.class.path"),
                            Main.class.getName())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("OTEL_"));
            builder.environment()
                    .putAll(Map.of(
                            "REDTIER_LISTEN_HOST", "127.0.0.1",
                            "REDTIER_LISTEN_PORT", "0",
                            "REDTIER_MANAGEMENT_PORT", "0",
                            "REDTIER_POLICY_DIR", directory.toString(),
                            "REDTIER_APP_PORT", Integer.toString(app.port())));
            Process sidecar = builder.start();
            try {
                eventually()
                        .until(() -> LISTENING.matcher(Files.readString(log)).find());
                Matcher port = LISTENING.matcher(Files.readString(log));
                assertThat(port.find()).isTrue();
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port.group(1) + "/"))
                        .header("traceparent", "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01")
                        .build();
                assertThat(HttpClient.newHttpClient()
                                .send(request, BodyHandlers.ofString())
                                .statusCode())
                        .isEqualTo(200);
            } finally {
                sidecar.destroyForcibly().waitFor();
            }
        }

        assertThat(Files.readAllLines(classes))
                .anyMatch(line -> line.contains(" io.redtier.sidecar.trace.TraceExport "))
                .noneMatch(line -> line.contains(" io.opentelemetry.") || line.contains(" okhttp3."));
    }
}
