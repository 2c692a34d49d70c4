package io.redtier.sidecar.jobs;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.sidecar.Main;
import io.redtier.sidecar.recovery.ControlledRedis;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** A sidecar in a process of its own, which delivers two queues. {@code -Djobs.sidecar=<jar>} selects another version. */
final class WorkerSidecar implements AutoCloseable {
    static final List<String> QUEUES = List.of("mails", "reports");
    static final int WORKERS = 5 + 2;
    static final int MAX_ATTEMPTS = 2;

    private static final String DOCUMENT = """
            {"schemaVersion": 1, "generation": %1$s,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "worker"},
             "clusters": {"shop/shop": %2$s},
             "queues": {"mails": {%3$s}, "reports": {%3$s, "workers": 2}}}
            """;
    private static final String QUEUE = """
            "cluster": "shop/shop", "keyPrefix": "%s", "maxAttempts": %s, "visibilityTimeout": "3s", "timeout": "10s", "backoff": {"initial": "200ms"}""";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int apiPort = ReservedPorts.next();
    private final int managementPort = ReservedPorts.next();
    private final Path directory;
    private final String cluster;
    private final Process process;
    private int generation;

    WorkerSidecar(Path directory, ControlledRedis redis, int jobPort) throws IOException {
        this.directory = directory;
        this.cluster = redis.entry().encode();
        String jar = System.getProperty("jobs.sidecar");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));
        command.addAll(
                jar == null
                        ? List.of("-cp", System.getProperty("java.class.path"), Main.class.getName())
                        : List.of("-jar", jar));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("sidecar.log").toFile());
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_POLICY_DIR", directory.toString(),
                        "REDTIER_BINDING_DIR", redis.bindingDirectory().toString(),
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_MANAGEMENT_PORT", Integer.toString(managementPort),
                        "REDTIER_API_PORT", Integer.toString(apiPort),
                        "REDTIER_JOB_QUEUES", String.join(",", QUEUES),
                        "REDTIER_JOB_PORT", Integer.toString(jobPort),
                        "REDTIER_JOB_TOKEN", "0123456789abcdef"));
        process = builder.start();
    }

    private String keyPrefix() {
        return "place" + generation + ":";
    }

    /** Moves the queues to a new key prefix. */
    void move() throws IOException {
        generation++;
        Path next = Files.writeString(
                directory.resolve("next"),
                DOCUMENT.formatted(generation, cluster, QUEUE.formatted(keyPrefix(), MAX_ATTEMPTS)));
        Files.move(next, directory.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
        patiently().until(() -> get("/health/ready"), value -> value.contains("\"generation\":" + generation + ","));
    }

    /** Adds a job through the local API, and returns its key in Redis. */
    String add(String queue, String id, String payload) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + apiPort + "/v1/queues/" + queue + "/jobs?id=" + id))
                .header("Redtier-Api", "1")
                .POST(HttpRequest.BodyPublishers.ofString(payload))
                .build();
        patiently()
                .until(() -> client.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        < 300);
        return KeySchema.queueKey(keyPrefix(), queue) + ":job:" + id;
    }

    /** Calls the hook that the webhook adds to the app's container. */
    void preStop() {
        patiently().until(() -> get("/health/quiet?longest=500ms"), value -> value.contains("quiet"));
    }

    private String get(String path) throws IOException, InterruptedException {
        return client.send(
                        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + managementPort + path))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private static ConditionFactory patiently() {
        return eventually()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
