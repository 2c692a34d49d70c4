package io.redtier.apps;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Starts processes with one limit for each route of {@link Spellings}. Each limit counts by the header {@code X-Id}, under
 * the prefix {@code rl:<place>:<handler>:}, so the keys in Redis show where each request was counted.
 */
final class LimitedRoutes implements AutoCloseable {
    private static final Path SIDECAR = Path.of(System.getProperty("sidecar.jar", "../../sidecar/target/sidecar.jar"));
    private static final String GATEWAY =
            ", 'gateway': {'policies': {'shop/api': {}}, 'routes': [{'name': 'HTTPRoute/api', 'policies': ['shop/api']}]}";

    private final Path folder;
    private final String redis;
    private final List<Process> processes = new ArrayList<>();

    LimitedRoutes(Path folder, String redis) {
        this.folder = folder;
        this.redis = redis;
    }

    /** Writes the policy document of the place {@code sidecar}, {@code service} or {@code filter}, and returns its directory. */
    Path policies(String place) throws IOException {
        boolean service = place.equals("service");
        String limits = Spellings.ROUTES.stream()
                .map(route -> """
                        '%s': {'cluster': 'shop/cache', 'policy': 'shop/api', 'keyPrefix': 'rl:%s:%s:', 'onRedisFailure': 'Deny',
                               'algorithm': 'FixedWindow', 'rate': {'limit': 100, 'window': '1h'},
                               'key': [{'from': 'Header', 'name': 'X-Id'}], 'when': {'methods': ['%s'], 'paths': ['%s']}}
                        """.formatted(
                                (service ? "api/" : "") + route.handler(),
                                place,
                                route.handler(),
                                route.method(),
                                route.pattern()))
                .collect(Collectors.joining(","));
        String document = """
                {'schemaVersion': 1, 'generation': 1, 'workload': {'namespace': 'shop', 'kind': '%s', 'name': '%s'},
                 'clusters': {'shop/cache': {'mode': 'Standalone', 'endpoints': ['%s']}}, 'limits': {%s}%s}
                """.formatted(
                        service ? "RateLimitService" : "Deployment", place, redis, limits, service ? GATEWAY : "");
        Path directory = Files.createDirectory(folder.resolve(place));
        Files.writeString(directory.resolve("policies.json"), document.replace('\'', '"'));
        return directory;
    }

    /** Starts the sidecar or the rate limit service, and returns its port. */
    int start(String place, int appPort) throws IOException {
        int port = ReservedPorts.next();
        int management = ReservedPorts.next();
        String policies = policies(place).toString();
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                SIDECAR.toAbsolutePath().toString()));
        if (place.equals("service")) {
            command.add("ratelimit");
        }
        run(
                place,
                command,
                Map.of(
                        "REDTIER_POLICY_DIR", policies,
                        "REDTIER_BINDING_DIR", policies,
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_LISTEN_PORT", Integer.toString(port),
                        "REDTIER_MANAGEMENT_PORT", Integer.toString(management),
                        "REDTIER_GRPC_PORT", Integer.toString(ReservedPorts.next()),
                        "REDTIER_APP_PORT", Integer.toString(appPort)));
        awaitResponse(management, "/health/ready", "\"shop/cache\":true");
        return port;
    }

    /** Starts a program in the folder, with its output in {@code <name>.log}. */
    Process run(String name, List<String> command, Map<String, String> environment) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    static void awaitResponse(int port, String path, String text) {
        eventually()
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(port, "GET", path, ""), seen -> seen.contains(text));
    }

    /** Sends the very bytes of a request, which an HTTP client would normalize or refuse, and returns the response. */
    static String send(int port, String method, String target, String headers) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            String request = method + " " + target + " HTTP/1.1\r\nHost: shop.example.com\r\nConnection: close\r\n";
            socket.getOutputStream().write((request + headers + "\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
