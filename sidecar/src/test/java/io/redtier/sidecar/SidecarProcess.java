package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;

import io.redtier.sidecar.config.SidecarConfig.AppProtocol;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;

/** A sidecar in a process with the image's JVM options and 64 visible CPUs, with its Redis and its app. */
final class SidecarProcess implements AutoCloseable {
    private static final Pattern PORTS = Pattern.compile(
            "(?s)API listens on [\\d.]+:(\\d+);.*listening on [\\d.]+:(\\d+) .*metrics on port (\\d+)\\s");
    private static final String DOCUMENT =
            """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"},
             "clusters": {"shop/redis": {"mode": "Standalone", "endpoints": ["REDIS"]}},
             "caches": {
               "values": {PLACE, "keyPrefix": "values:"},
               "pages": {PLACE, "keyPrefix": "pages:", "http": {"paths": ["/pages/*"]}}}}
            """.replace("PLACE", "\"cluster\": \"shop/redis\", \"policy\": \"shop/app\", \"ttl\": \"1h\"");

    final Origin origin = new Origin();
    final RedisProcess redis;
    final Process process;
    final int apiPort;
    final int port;
    private final int managementPort;

    SidecarProcess(Path directory) throws IOException {
        this(directory, AppProtocol.Http1);
    }

    SidecarProcess(Path directory, AppProtocol protocol) throws IOException {
        redis = RedisProcess.start(directory);
        Path log = directory.resolve("log");
        Files.writeString(directory.resolve("policies.json"), DOCUMENT.replace("REDIS", redis.address()));
        ProcessBuilder builder = java(Main.class).redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_API_PORT",
                        "0",
                        "REDTIER_LISTEN_HOST",
                        "127.0.0.1",
                        "REDTIER_LISTEN_PORT",
                        "0",
                        "REDTIER_APP_PORT",
                        Integer.toString(origin.port()),
                        "REDTIER_MANAGEMENT_PORT",
                        "0",
                        "REDTIER_POLICY_DIR",
                        directory.toString()));
        builder.environment().put("REDTIER_APP_PROTOCOL", protocol.name());
        process = builder.start();
        Matcher ports = patiently().until(() -> PORTS.matcher(Files.readString(log)), Matcher::find);
        apiPort = Integer.parseInt(ports.group(1));
        port = Integer.parseInt(ports.group(2));
        managementPort = Integer.parseInt(ports.group(3));
    }

    /** Ends before the timeout of unfinished requests, which also frees their memory. */
    static ConditionFactory beforeTimeout() {
        return patiently().atMost(Duration.ofMinutes(1));
    }

    static ProcessBuilder java(Class<?> main) {
        return new ProcessBuilder(
                        tool("java"),
                        "@../sidecar-image/src/main/image/jvm.options",
                        "-XX:ActiveProcessorCount=64",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:NativeMemoryTracking=summary",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName())
                .redirectErrorStream(true);
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    String jcmd(String command) throws IOException {
        Process jcmd = new ProcessBuilder(tool("jcmd"), Long.toString(process.pid()), command).start();
        return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns the MiB of direct buffers, which the JVM reports as other native memory. */
    long directMemory() throws IOException {
        return Pattern.compile("Other \\(reserved=(\\d+)MB")
                .matcher(jcmd("VM.native_memory summary scale=MB"))
                .results()
                .mapToLong(other -> Long.parseLong(other.group(1)))
                .sum();
    }

    static String call(int port, String line, String body) throws IOException {
        try (Socket socket = ApiWorld.send(
                port,
                line + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nConnection: close\r\n"
                        + (line.contains(" /v1/") ? "Redtier-Api: 1\r\n" : "")
                        + (body.isEmpty() ? "" : "Content-Length: " + body.length() + "\r\n") + "\r\n" + body)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    double metric(String name) throws IOException {
        return call(managementPort, "GET /metrics", "")
                .lines()
                .filter(line -> line.startsWith("redtier_sidecar_" + name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        origin.close();
        redis.close();
    }
}
