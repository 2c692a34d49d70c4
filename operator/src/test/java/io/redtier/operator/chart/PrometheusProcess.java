package io.redtier.operator.chart;

import static io.redtier.testredis.Waits.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/** A real Prometheus with the alarms of the chart, which watches an embedded cluster; see {@code dev/demo/prometheus/start}. */
final class PrometheusProcess implements AutoCloseable {

    private static final Path START = Path.of("../dev/demo/prometheus/start");

    private final Process process;
    private final URI address;
    private final HttpClient http = HttpClient.newHttpClient();

    /**
     * @param thresholds those that are not the chart's, such as {@code clients=20}, and alarms fire at once; if there are none, they are
     *     as they are shipped
     */
    PrometheusProcess(Shell shell, Path folder, List<String> thresholds) {
        int port = ReservedPorts.next();
        address = URI.create("http://127.0.0.1:" + port);
        List<String> command = new ArrayList<>(List.of(START.toString(), folder.toString(), String.valueOf(port)));
        command.addAll(thresholds);
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/prometheus.log").toFile());
        shell.prepare(builder.environment());
        if (thresholds.isEmpty()) {
            builder.environment().put("AS_SHIPPED", "yes");
        }
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        eventually("Prometheus is ready").ignoreExceptions().until(() -> {
            get("/-/ready");
            return true;
        });
    }

    static boolean isHere() {
        return Shell.tools()
                .filter(tools -> Files.isExecutable(tools.resolve("prometheus")))
                .isPresent();
    }

    /** The alarms that fire: name, namespace, RedisCluster and description of each. */
    List<Alarm> firing() {
        JsonNode alerts = read("/api/v1/alerts").at("/data/alerts");
        return StreamSupport.stream(alerts.spliterator(), false)
                .filter(alert -> alert.path("state").asText().equals("firing"))
                .map(alert -> new Alarm(
                        alert.at("/labels/alertname").asText(),
                        alert.at("/labels/namespace").asText(),
                        alert.at("/annotations/description").asText()))
                .toList();
    }

    /** One that fires. */
    record Alarm(String name, String namespace, String description) {}

    /** Whether a query finds anything now. */
    boolean has(String query) {
        return !query(query).isEmpty();
    }

    /** Returns the alert name and the namespace of each series in the result of a query. */
    List<String> alerts(String query) {
        return StreamSupport.stream(query(query).spliterator(), false)
                .map(series -> series.at("/metric/alertname").asText() + " "
                        + series.at("/metric/namespace").asText())
                .toList();
    }

    private JsonNode query(String query) {
        return read("/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))
                .at("/data/result");
    }

    private JsonNode read(String path) {
        try {
            return new ObjectMapper().readTree(get(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String get(String path) throws IOException {
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(address.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(path + ": " + response.statusCode() + " " + response.body());
            }
            return response.body();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        // What lists its targets ends with it.
        process.destroy();
    }
}
