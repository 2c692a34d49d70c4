package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.Slow;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.params.SetParams;

/** Reads large values that a Java app has compressed, through a process with the image's memory that exits if its heap is full. */
@Timeout(300)
class CompressedValuesMemoryIT {
    private static final Pattern LISTENING = Pattern.compile("local API listens on 127.0.0.1:(\\d+);");
    private static final Pattern PROXY = Pattern.compile("listening on 127.0.0.1:(\\d+) in front");
    private static final String DOCUMENT =
            """
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "shop", "kind": "Deployment", "name": "app"},
             "clusters": {"shop/redis": {"mode": "Standalone", "endpoints": ["REDIS"]}},
             "caches": {
               "strings": {PLACE, "storage": {"compressAbove": 1024}},
               "hashes": {PLACE, "storage": {"compressAbove": 1024, "format": "Hash"}},
               "plain": {PLACE, "storage": {"maxValueSize": "32Mi", "format": "Hash"}},
               "lowered": {PLACE, "storage": {"maxValueSize": "1Mi"}, "staleIfError": {"freshFor": "1s"},
                           "stampedeProtection": {"lease": "1m", "maxWait": "1m"}},
               "lowered-hash": {PLACE, "storage": {"maxValueSize": "1Mi", "format": "Hash"}},
               "near": {PLACE, "storage": {"compressAbove": 1024}, "nearCache": {"maxEntries": 100000, "ttl": "5m"}},
               "pages": {PLACE, "storage": {"compressAbove": 1024}, "http": {"paths": ["/**"]}},
               "stale": {PLACE, "storage": {"compressAbove": 1024},
                         "staleIfError": {"freshFor": "1s", "retryAfter": "10m"}}}}
            """.replace("PLACE", "\"cluster\": \"shop/redis\", \"keyPrefix\": \"app:\", \"ttl\": \"1h\"");
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static RedisProcess redis;
    private static Origin app;
    private static Redtier java;
    private static Process sidecar;
    private static Path log;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        redis = RedisProcess.start(directory);
        app = new Origin();
        log = directory.resolve("log");
        Files.writeString(directory.resolve("policies.json"), DOCUMENT.replace("REDIS", redis.address()));
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@../sidecar-image/src/main/image/jvm.options",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_API_PORT", "0",
                        "REDTIER_APP_PORT", Integer.toString(app.port()),
                        "REDTIER_LISTEN_PORT", "0",
                        "REDTIER_LISTEN_HOST", "127.0.0.1",
                        "REDTIER_MANAGEMENT_PORT", "0",
                        "REDTIER_POLICY_DIR", directory.toString()));
        sidecar = builder.start();
        java = Redtier.builder()
                .policyDirectory(directory)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
        Matcher listening = patiently().until(() -> LISTENING.matcher(Files.readString(log)), Matcher::find);
        port = Integer.parseInt(listening.group(1));
        patiently().until(() -> read("strings/keys/none?lease=false").body(), body -> body.contains("miss"));
    }

    @AfterEach
    void sidecarIsRunning() throws IOException {
        assertThat(Files.readString(log)).doesNotContain("OutOfMemoryError", "OutOfDirectMemoryError");
    }

    @AfterAll
    static void stop() {
        sidecar.destroyForcibly().onExit().join();
        java.close();
        app.close();
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"strings", "hashes"})
    void servesAValueThatFitsAndKeepsALargerOneForJavaApps(String cache) {
        assertServed(read(cache + "/keys/" + put(cache, "fits", value(12))), "hit", value(12));

        RawJson large = value(24);
        put(cache, "large", large);
        for (String query : List.of("", "?lease=false")) {
            HttpResponse<String> rejected = read(cache + "/keys/large" + query);
            assertThat(rejected.statusCode()).isEqualTo(413);
            assertThat(new JsonObject(rejected.body()).getString("detail"))
                    .contains(cache, "after decompression", "redtier.io/sidecar-memory-limit");
        }
        RawJson kept =
                java.internals().cacheSteps(cache, RawJson.class).find("large").value();
        assertThat(kept.bytes()).isEqualTo(large.bytes());

        java.cache(cache, RawJson.class).invalidateAll();
        patiently().until(() -> read(cache + "/keys/large?lease=false").body(), body -> body.contains("miss"));
        assertThat(read(cache + "/keys/large").body()).contains("\"lease\"");
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"strings", "hashes", "near"})
    void concurrentReadsOfTheLargestValuesTakeTurns(String cache) {
        RawJson value = value(14);
        IntStream.range(0, 4).forEach(key -> put(cache, "key" + key, value));

        List<CompletableFuture<Integer>> lengths = IntStream.range(0, 12)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> read(cache + "/keys/key" + i % 4).body().length(), task -> new Thread(task).start()))
                .toList();

        assertThat(lengths.stream().map(CompletableFuture::join)).allMatch(length -> length > value.bytes());
    }

    @ParameterizedTest
    @ValueSource(strings = {"strings", "hashes", "plain"})
    void aBulkReadOfMoreThanTheHeapFetchesOnlyAPage(String cache) {
        put(cache, "bulk0", RawJson.parse("{\"a\":\"" + "x".repeat(cache.equals("plain") ? 10_000 : 300_000) + "\"}"));
        List<String> keys = IntStream.range(0, 10_000).mapToObj(i -> "bulk" + i).toList();
        try (Jedis jedis = redis.connect();
                Pipeline copies = jedis.pipelined()) {
            keys.stream()
                    .skip(1)
                    .forEach(key -> copies.copy(
                            KeySchema.cacheKey("app:", cache, "bulk0"), KeySchema.cacheKey("app:", cache, key), true));
        }

        JsonObject page = patiently()
                .until(() -> new JsonObject(bulkGet(cache, keys).body()), body -> body.containsKey("remaining"));

        assertThat(page.getJsonObject("values").size())
                .isBetween(3, 110)
                .isEqualTo(keys.size() - page.getJsonArray("remaining").size());
    }

    @Test
    void aBulkReadNamesTheKeyWhoseValueIsTooLarge() {
        List<String> keys = List.of(put("strings", "huge", value(24)));

        HttpResponse<String> rejected = patiently().until(() -> bulkGet("strings", keys), r -> r.statusCode() != 200);

        assertThat(rejected.statusCode()).isEqualTo(413);
        assertThat(new JsonObject(rejected.body()).getString("detail"))
                .contains("key \"huge\"", "redtier.io/sidecar-memory-limit");
    }

    @Slow
    @Test
    void concurrentBulkPutsOfManySmallFieldsTakeTurns() {
        String fields = IntStream.range(0, 45).mapToObj(i -> "\"f" + i + "\":1").collect(joining(",", "{", "}"));
        List<CompletableFuture<Integer>> statuses = Stream.of("hashes", "near")
                .flatMap(cache -> IntStream.range(0, 16).mapToObj(call -> {
                    String value = call < 2 ? fields : "{}";
                    String body = IntStream.range(0, 10_000)
                            .mapToObj(i -> "\"" + i + "\":" + value)
                            .collect(joining(",", "{\"values\":{", "}}"));
                    return CompletableFuture.supplyAsync(
                            () -> call("POST", cache + "/bulk/put", body).statusCode(),
                            task -> new Thread(task).start());
                }))
                .toList();

        assertThat(statuses).map(CompletableFuture::join).containsOnly(200);
    }

    private static HttpResponse<String> bulkGet(String cache, List<String> keys) {
        return call("POST", cache + "/bulk/get", JsonObject.of("keys", keys).encode());
    }

    @Test
    void aLargeValueIsRejectedWith503WhileOtherWorkFillsTheBudget(@TempDir Path directory) throws IOException {
        String policies = "caches.lists.ttl=1h\ncaches.lists.storage.compressAbove=1Ki";
        try (ApiWorld world = new ApiWorld(directory, policies, ApiLimits.DEFAULT, Map.of())) {
            assertThat(world.java.cache("lists", RawJson.class).put("all", value(6)))
                    .isTrue();
            MemoryBudget memory = world.sidecar.memory();
            long otherWork = memory.free(Priority.ACCEPTED) - (10 << 20);

            memory.reserve(otherWork);
            assertThat(world.call("GET", "caches/lists/keys/all").problem()).isEqualTo("503 overloaded");
            memory.release(otherWork);

            assertThat(world.call("GET", "caches/lists/keys/all").get("status")).isEqualTo("hit");
            patiently().until(() -> memory.used() >= 0 && memory.used() < 1 << 20);
        }
    }

    @Slow
    @Test
    void anUncompressedHashIsMeasuredBeforeItIsRead() {
        assertServed(read("plain/keys/" + put("plain", "fits", value(9))), "hit", value(9));

        assertThat(read("plain/keys/" + put("plain", "large", value(24))).statusCode())
                .isEqualTo(413);
    }

    @Test
    void aValueThatAnEarlierPolicyAllowedIsMeasuredToo() {
        enlarge("lowered", put("lowered", "old", RawJson.parse("1")));
        enlarge("lowered-hash", put("lowered-hash", "old", RawJson.parse("{\"a\":1}")));

        for (String path : List.of("lowered/keys/old", "lowered/keys/old?lease=false", "lowered-hash/keys/old")) {
            assertThat(read(path).statusCode()).as(path).isEqualTo(413);
        }
    }

    @Test
    void aValueThatAppearsWhileACallerWaitsIsMeasuredToo() {
        enlarge("lowered", put("lowered", "model", RawJson.parse("1")));
        try (Jedis jedis = redis.connect()) {
            String model = storedKey(jedis, "lowered", "model");
            String awaited = model.replace("model", "awaited");
            // A loaded machine can make the sidecar give up on Redis, and answer with a bypass or a local lease.
            HttpResponse<String> response = patiently()
                    .until(
                            () -> {
                                jedis.del(awaited);
                                jedis.set(KeySchema.leaseKey(awaited), "l-of-a-java-app", new SetParams().ex(60));
                                long asked = scriptCalls(jedis);
                                CompletableFuture<HttpResponse<String>> waiter = CompletableFuture.supplyAsync(
                                        () -> call("GET", "lowered/keys/awaited"), task -> new Thread(task).start());
                                patiently().until(() -> scriptCalls(jedis) > asked + 2 || waiter.isDone());
                                jedis.copy(model, awaited, true);
                                HttpResponse<String> answer = waiter.join();
                                if (answer.body().startsWith("{\"status\":\"miss\"")) {
                                    String lease = new JsonObject(answer.body()).getString("lease");
                                    call("DELETE", "lowered/keys/awaited/leases/" + lease);
                                }
                                return answer;
                            },
                            answer -> !answer.body().matches("\\{\"status\":\"(bypass|miss)\".*"));

            assertThat(response.statusCode()).as("%.300s", response.body()).isEqualTo(413);
        }
    }

    @Test
    void aValueThatReplacesAStaleOneDuringAFailedLoadIsMeasuredToo() {
        put("lowered", "replaced", RawJson.parse("1"));
        patiently().until(() -> read("lowered/keys/replaced?lease=false").body(), body -> body.contains("miss"));
        String lease = new JsonObject(read("lowered/keys/replaced").body()).getString("lease");

        enlarge("lowered", "replaced");

        assertThat(call("DELETE", "lowered/keys/replaced/leases/" + lease + "?failed=true")
                        .statusCode())
                .isEqualTo(413);
    }

    /** Makes a stored value larger than the sidecar can hold. */
    private static void enlarge(String cache, String key) {
        try (Jedis jedis = redis.connect()) {
            String stored = storedKey(jedis, cache, key);
            if (cache.endsWith("hash")) {
                jedis.hset(stored, "b", "1".repeat(32 << 20));
            } else {
                jedis.append(stored, " ".repeat(32 << 20));
            }
        }
    }

    private static String storedKey(Jedis jedis, String cache, String key) {
        return jedis.keys("app:" + cache + ":*" + key + "*").stream()
                .min(Comparator.comparingInt(String::length))
                .orElseThrow();
    }

    private static long scriptCalls(Jedis jedis) {
        Matcher calls = Pattern.compile("cmdstat_evalsha:calls=(\\d+)").matcher(jedis.info("commandstats"));
        return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }

    @Slow
    @Test
    void aStaleValueIsReloadedAndServedAfterAFailedLoad() {
        put("stale", "large", value(24));
        put("stale", "fits", value(12));
        patiently().until(() -> read("stale/keys/fits?lease=false").body().length(), value -> value < 100);

        String lease = new JsonObject(read("stale/keys/fits").body()).getString("lease");
        assertServed(call("DELETE", "stale/keys/fits/leases/" + lease + "?failed=true"), "stale", value(12));
        assertServed(read("stale/keys/fits"), "stale", value(12));
        assertThat(read("stale/keys/large").statusCode()).isEqualTo(413);
    }

    @Slow
    @Test
    void aResponseWithoutRoomComesFromTheAppAndStaysInRedis() throws IOException {
        String page = "x".repeat(900_000);
        app.answer("/page", request -> request.response()
                .putHeader("Cache-Control", "max-age=600")
                .end(page));
        Matcher proxy = patiently().until(() -> PROXY.matcher(Files.readString(log)), Matcher::find);
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + proxy.group(1) + "/page"))
                .build();
        patiently().until(() -> cacheStatus(request, page), value -> value.contains("hit"));

        try (Jedis jedis = redis.connect()) {
            byte[] key = jedis.keys("app:pages:*/page*".getBytes(UTF_8)).stream()
                    .max(Comparator.comparingLong(jedis::strlen))
                    .orElseThrow();
            ByteArrayOutputStream stored = new ByteArrayOutputStream();
            try (GZIPOutputStream gzip = new GZIPOutputStream(stored)) {
                gzip.write(new byte[28 << 20]);
            }
            jedis.set(key, stored.toByteArray());

            assertThat(cacheStatus(request, page)).contains("detail=memory");
            assertThat(jedis.strlen(key)).isEqualTo(stored.size());
        }
    }

    private static String cacheStatus(HttpRequest request, String expectedBody) {
        HttpResponse<String> response =
                CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.body().equals(expectedBody)).isTrue();
        return response.headers().firstValue("Cache-Status").orElse("");
    }

    /** Returns an object with two fields, each of which has half of the size. */
    private static RawJson value(int mebibytes) {
        String half = "[" + ("\"" + "x".repeat(1021) + "\",").repeat(mebibytes << 9) + "0]";
        return RawJson.parse("{\"a\":" + half + ",\"b\":" + half + "}");
    }

    private static String put(String cache, String key, RawJson value) {
        assertThat(java.cache(cache, RawJson.class).put(key, value)).isTrue();
        return key;
    }

    /** Keeps the value out of the message of a failure. */
    private static void assertServed(HttpResponse<String> response, String status, RawJson value) {
        JsonObject expected = new JsonObject("{\"status\":\"" + status + "\",\"value\":" + value + "}");
        assertThat(new JsonObject(response.body()).equals(expected))
                .as("%.300s", response.body())
                .isTrue();
    }

    /** Repeats a read that a loaded machine has made wait for Redis too long. */
    private static HttpResponse<String> read(String path) {
        HttpResponse<String> response = call("GET", path);
        for (int i = 0; i < 3 && response.body().equals("{\"status\":\"bypass\"}"); i++) {
            response = call("GET", path);
        }
        return response;
    }

    private static HttpResponse<String> call(String method, String path) {
        return call(method, path, "");
    }

    private static HttpResponse<String> call(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/caches/" + path))
                .header("Redtier-Api", "1")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    }
}
