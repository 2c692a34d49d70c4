package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Fills the documented capacity of the local API, in a process with the image's memory that exits if its heap is full. */
@Timeout(300)
@Slow
class LocalApiMemoryIT {
    private static final ApiLimits LIMITS = ApiLimits.DEFAULT;
    private static final Pattern LISTENING = Pattern.compile("local API listens on 127.0.0.1:(\\d+);");
    private static final String DOCUMENT =
            """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"},
             "clusters": {"shop/redis": {"mode": "Standalone", "endpoints": ["REDIS"]}},
             "locks": {"payment": {PLACE, "lease": "5m"}},
             "queues": {"mails": {PLACE}},
             "caches": {
               "products": {PLACE, "ttl": "1h", "stampedeProtection": {"lease": "5m", "maxWait": "5m"}},
               "packed": {PLACE, "ttl": "1h", "storage": {"compressAbove": 1024}}}}
            """.replace("PLACE", "\"cluster\": \"shop/redis\", \"policy\": \"shop/app\", \"keyPrefix\": \"app:\"");
    private static final String MEGABYTE = '"' + "x".repeat(1_000_000) + '"';

    private final List<Socket> open = new ArrayList<>();
    private RedisProcess redis;
    private Process sidecar;
    private Path log;
    private int port;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        redis = RedisProcess.start(directory);
        log = directory.resolve("log");
        Files.writeString(directory.resolve("policies.json"), DOCUMENT.replace("REDIS", redis.address()));
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@../sidecar-image/src/main/image/jvm.options",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        // The tests' class path would take 8 MB of the heap.
                        "-jar",
                        "target/sidecar.jar")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_API_PORT", "0",
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_MANAGEMENT_PORT", "0",
                        "REDTIER_POLICY_DIR", directory.toString()));
        sidecar = builder.start();
        Matcher listening = patiently().until(() -> LISTENING.matcher(Files.readString(log)), Matcher::find);
        port = Integer.parseInt(listening.group(1));
        patiently().until(() -> call("GET", "queues/mails", ""), value -> value.startsWith("HTTP/1.1 200"));
    }

    @AfterEach
    void stop() throws IOException {
        sidecar.destroyForcibly().onExit().join();
        redis.close();
        for (Socket socket : open) {
            socket.close();
        }
        assertThat(Files.readString(log)).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }

    @Test
    void allLocksLeasesReadersAndStreamsFitTogether() throws Exception {
        for (int i = 0; i < LIMITS.leases(); i++) {
            assertThat(retried("GET", "caches/products/keys/" + longKey(i), "")).contains("\"lease\"");
        }
        for (int i = 0; i < LIMITS.locks(); i++) {
            assertThat(ApiWorld.status(hold("POST", "locks/payment/keys/" + longKey(i))))
                    .isEqualTo(200);
        }
        assertThat(call("POST", "locks/payment/keys/more", "")).contains("overloaded");
        assertThat(retried("GET", "caches/products/keys/more", "")).endsWith("{\"status\":\"bypass\"}");
        stallEventStreams();
        int transfers = 32;
        for (int i = 0; open.size() < LIMITS.connections() - 2 * transfers; i++) {
            hold("GET", "caches/products/keys/" + longKey(i % 20));
        }

        assertThat(together(transfers, () -> retried("PUT", "caches/products/keys/large", MEGABYTE)))
                .allMatch(response -> response.endsWith("{\"stored\":true}"));
        assertThat(together(transfers, () -> retried("GET", "caches/products/keys/large", "")
                        .endsWith("x\"}")))
                .containsOnly(true);
    }

    @Test
    void valuesThatAreSmallOnlyWhileCompressedFit() throws Exception {
        assertThat(retried("PUT", "caches/packed/keys/1", MEGABYTE)).endsWith("{\"stored\":true}");

        assertThat(together(150, () -> retried("GET", "caches/packed/keys/1?lease=false", "")
                        .endsWith("x\"}")))
                .containsOnly(true);
    }

    private void stallEventStreams() throws IOException {
        for (int i = 0; i < LIMITS.streams(); i++) {
            hold("GET", "queues/mails/events");
        }
        try (Jedis jedis = new Jedis(redis.host(), 6379)) {
            String channel = patiently()
                    .until(() -> jedis.pubsubChannels("*mails*events*"), found -> !found.isEmpty())
                    .get(0);
            patiently().until(() -> jedis.pubsubNumSub(channel).get(channel), value -> value == LIMITS.streams());
            String event = "{\"type\":\"Completed\",\"id\":\"1\",\"attempt\":1,\"progress\":0}";
            for (int i = 0; i < 5000; i++) {
                jedis.publish(channel, i < 100 ? event + "\n\"" + "x".repeat(60_000) + '"' : event);
            }
        }
    }

    private static String longKey(int number) {
        return String.format(Locale.ROOT, "%01024d", number);
    }

    private static <T> List<T> together(int callers, Callable<T> call) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(callers);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(Collections.nCopies(callers, call))) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdownNow();
        }
    }

    private Socket hold(String method, String path) throws IOException {
        Socket socket = send(method, path, "\r\n");
        open.add(socket);
        return socket;
    }

    /** Repeats a call that a loaded machine has made wait for Redis too long. */
    private String retried(String method, String path, String body) throws IOException {
        String response = call(method, path, body);
        for (int i = 0; i < 3 && (response.contains("problem:unavailable") || response.contains("bypass")); i++) {
            response = call(method, path, body);
        }
        return response;
    }

    private String call(String method, String path, String body) throws IOException {
        try (Socket socket =
                send(method, path, "Connection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Socket send(String method, String path, String rest) throws IOException {
        return ApiWorld.send(
                port,
                method + " /v1/" + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nRedtier-Api: 1\r\n" + rest);
    }
}
