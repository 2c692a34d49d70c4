package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.config.SidecarConfig;
import io.redtier.testredis.RedisProcess;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.awaitility.core.ConditionFactory;

/** A sidecar with the local API, and a Java app with the same policies, on a real Redis. Checks every response's contract. */
final class ApiWorld implements AutoCloseable {
    static final String TOKEN = "0123456789abcdef";

    final RedisProcess redis;
    final Redtier java;
    final Sidecar sidecar;
    private final Map<String, String> properties = new HashMap<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Reply(int status, String body) {
        JsonObject json() {
            return new JsonObject(body);
        }

        String get(String member) {
            return String.valueOf(json().getValue(member));
        }

        /** Returns the status and the name of the problem. */
        String problem() {
            return status + " " + get("type").replace("urn:redtier:problem:", "");
        }
    }

    /** An open response with one JSON object per line. Closing it closes the connection. */
    record Lines(HttpResponse<InputStream> response, BufferedReader reader) implements AutoCloseable {
        /** Returns null at the end. */
        JsonObject next() throws IOException {
            String line = reader.readLine();
            if (line == null) {
                return null;
            }
            ApiContract.check(response, line);
            return new JsonObject(line);
        }

        JsonObject next(String member, String value) throws IOException {
            JsonObject line = next();
            while (!value.equals(line.getString(member))) {
                line = next();
            }
            return line;
        }

        @Override
        public void close() throws IOException {
            response.body().close();
        }
    }

    /** @param policies lines of properties without the prefix {@code redtier.} */
    ApiWorld(Path directory, String policies, ApiLimits limits, Map<String, String> variables) throws IOException {
        this(directory, policies, limits, variables, builder -> builder.commandTimeout(Duration.ofSeconds(10)));
    }

    ApiWorld(
            Path directory,
            String policies,
            ApiLimits limits,
            Map<String, String> variables,
            UnaryOperator<Redtier.Builder> settings)
            throws IOException {
        redis = RedisProcess.start(directory);
        properties.put("redtier.redis.address", redis.address());
        policies.lines().map(line -> line.split("=", 2)).forEach(pair -> properties.put("redtier." + pair[0], pair[1]));
        java = settings.apply(builder()).build();
        Map<String, String> environment = new HashMap<>(Map.of(
                "REDTIER_API_PORT", "0",
                "REDTIER_LISTEN_HOST", "127.0.0.1",
                "REDTIER_LISTEN_PORT", "0",
                "REDTIER_MANAGEMENT_PORT", "0",
                "REDTIER_DRAIN", "0s",
                "REDTIER_JOB_TOKEN", TOKEN));
        environment.putAll(variables);
        sidecar = new Sidecar(SidecarConfig.from(environment), settings.apply(builder()));
        sidecar.start(1, limits);
        patiently()
                .until(() -> !java.health().clusters().containsValue(false)
                        && management("/health/ready").contains("redis\":true"));
    }

    private Redtier.Builder builder() {
        return Redtier.builder().declaredPolicies(properties);
    }

    static ConditionFactory patiently() {
        return eventually().pollInterval(Duration.ofMillis(20));
    }

    int port() {
        return sidecar.localApi().server().port();
    }

    String management(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + sidecar.managementPort() + path);
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    private HttpRequest request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/v1/" + path))
                .header("Redtier-Api", "1")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    CompletableFuture<Reply> start(String method, String path, String body) {
        return client.sendAsync(request(method, path, body), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> {
                    ApiContract.check(response, response.body());
                    return new Reply(response.statusCode(), response.body());
                });
    }

    Reply call(String method, String path, String body) {
        return start(method, path, body).join();
    }

    Reply call(String method, String path) {
        return call(method, path, "");
    }

    Lines stream(String method, String path) throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                client.send(request(method, path, ""), HttpResponse.BodyHandlers.ofInputStream());
        return new Lines(response, new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8)));
    }

    /** Sends a request line, valid headers and {@code rest}, and leaves the connection open. */
    Socket open(String method, String path, String rest) throws IOException {
        return send(
                port(),
                method + " /v1/" + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + port() + "\r\nRedtier-Api: 1\r\n" + rest);
    }

    static Socket send(int port, String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    static int status(Socket socket) throws IOException {
        return Integer.parseInt(
                new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).substring(9));
    }

    /** Excludes requests that end only because their {@code maxWait} does. */
    void awaitIdle() {
        patiently().atMost(Duration.ofMinutes(1)).until(sidecar.localApi().server()::isIdle);
    }

    void awaitBusy() {
        patiently().until(() -> !sidecar.localApi().server().isIdle());
    }

    @Override
    public void close() {
        sidecar.close();
        java.close();
        redis.close();
    }
}
