package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.ServiceConfig;
import io.redtier.sidecar.proxy.LoadLimits;
import io.redtier.sidecar.recovery.ControlledRedis;
import io.redtier.testredis.RedisProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;

/** A rate limit service with a real Redis and a mounted policy document, shared by the tests of one class. */
final class ServiceWorld implements AutoCloseable {
    static final String HOST = "shop.example.com";
    private static final LoadLimits AMPLE = LoadLimits.of(256 << 20, 64 << 20);

    final RedisProcess redis;
    final GatewayDocuments documents;
    final RateLimitService service;
    private final Path policies;
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger clients = new AtomicInteger();
    private long generation;

    ServiceWorld(Path directory, Consumer<GatewayDocuments> content) throws IOException {
        this(directory, AMPLE, content);
    }

    ServiceWorld(Path directory, LoadLimits limits, Consumer<GatewayDocuments> content) throws IOException {
        this(directory, RedisProcess.start(directory), limits, content);
    }

    private ServiceWorld(Path directory, RedisProcess redis, LoadLimits limits, Consumer<GatewayDocuments> content)
            throws IOException {
        // Nothing listens on this port of the address that belongs to the test's Redis.
        this(
                directory,
                redis,
                new GatewayDocuments(redis.address(), redis.host() + ":6380"),
                Redtier.builder(),
                limits,
                content);
    }

    /** Uses the caller's Redis, so {@link #redis} is null. */
    ServiceWorld(Path directory, ControlledRedis shared, Consumer<GatewayDocuments> content) throws IOException {
        this(
                directory,
                null,
                new GatewayDocuments(shared.entry()),
                Redtier.builder().bindingDirectory(shared.bindingDirectory()),
                AMPLE,
                content);
    }

    private ServiceWorld(
            Path directory,
            RedisProcess redis,
            GatewayDocuments documents,
            Redtier.Builder client,
            LoadLimits limits,
            Consumer<GatewayDocuments> content)
            throws IOException {
        this.redis = redis;
        this.documents = documents;
        content.accept(documents);
        policies = Files.createDirectory(directory.resolve("policies"));
        publish();
        service = start(client, policies, Duration.ZERO, limits);
        eventually()
                .until(() ->
                        get(service.managementPort(), "/health/live").body().contains("\"shop/shop\":true"));
    }

    /** Starts a service that keeps serving for at most {@code drain} when it is closed. */
    static RateLimitService start(Path policies, Duration drain) {
        return start(Redtier.builder(), policies, drain, AMPLE);
    }

    private static RateLimitService start(Redtier.Builder client, Path policies, Duration drain, LoadLimits limits) {
        RateLimitService started = new RateLimitService(
                new ServiceConfig("127.0.0.1", 0, 0, 0, Duration.ZERO, drain),
                client.policyDirectory(policies).commandTimeout(Duration.ofSeconds(10)),
                limits);
        started.start();
        return started;
    }

    Path policies() {
        return policies;
    }

    /** Writes the next generation of the document. */
    void publish() throws IOException {
        Path next = Files.write(policies.resolve("next"), documents.ofService(++generation));
        Files.move(next, policies.resolve("policies.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    Jedis jedis() {
        return new Jedis(redis.host(), 6379, 60_000);
    }

    /** Returns an address that no other test uses. */
    String newClient() {
        return "198.51.100." + clients.incrementAndGet();
    }

    /** Asks as Traefik and Caddy do about a GET request. */
    HttpResponse<String> check(String client, String target, String... headers) {
        return check("/check/forward-auth", HOST, client, target, headers);
    }

    HttpResponse<String> check(String url, String host, String client, String target, String[] headers) {
        HttpRequest.Builder request = request(service.httpPort(), url, headers)
                .headers(
                        "X-Forwarded-Method",
                        "GET",
                        "X-Forwarded-Host",
                        host,
                        "X-Forwarded-Uri",
                        target,
                        "X-Forwarded-For",
                        client);
        return send(request);
    }

    HttpResponse<String> get(int port, String target, String... headers) {
        return send(request(port, target, headers));
    }

    private static HttpRequest.Builder request(int port, String target, String[] headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target));
        return headers.length == 0 ? request : request.headers(headers);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    static String header(HttpResponse<?> response, String name) {
        return response.headers().firstValue(name).orElse(null);
    }

    @Override
    public void close() {
        service.close();
        if (redis != null) {
            redis.close();
        }
    }
}
