package io.redtier.sidecar;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Documents;
import io.redtier.sidecar.api.ApiLimits;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/**
 * Hits must complete before the first paused write times out. A stalled machine can miss that, so each test repeats its pause.
 * A hit that waits for a write, or for the thread of one, misses it every time.
 */
@Timeout(400)
class HitsDuringPauseIT {
    /** More than the sidecar has threads. */
    private static final int WRITES = 40;

    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    private final AtomicInteger keys = new AtomicInteger();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static CacheEntry cache(String path, String fields) {
        return Documents.cacheDocument(
                        "unused:1", "\"ttl\": \"1h\", \"http\": {\"paths\": [\"" + path + "\"]}" + fields)
                .caches()
                .get("products");
    }

    private static LimitEntry limit(String cluster, String path) {
        return LimitEntry.builder(
                        cluster,
                        "rl:shop:limits:" + path.substring(1) + ":",
                        LimitEntry.Algorithm.FixedWindow,
                        RATE,
                        List.of(new LimitEntry.KeyPart(LimitEntry.KeyPart.Source.ClientIp, null)))
                .policy("shop/limits")
                .when(new LimitEntry.When(List.of(path), List.of("GET")))
                .build();
    }

    private static final LimitEntry.Rate RATE = Documents.limits(
                    "{'any': {'algorithm': 'FixedWindow', 'rate': {'limit': 1000000, 'window': '1m'}}}")
            .get("any")
            .rate();

    /** The limits of a path are in two Redis clusters, so that a worker thread decides them. */
    private static PolicyDocument document(Server paused, Server second, Server third) {
        return PolicyDocument.of(
                        Documents.WORKLOAD,
                        Map.of(
                                Documents.CLUSTER,
                                Documents.standalone(paused.address()),
                                "shop/second",
                                Documents.standalone(second.address()),
                                "shop/third",
                                Documents.standalone(third.address())),
                        Map.of(
                                "plain", cache("/plain/*", ""),
                                "tagged", cache("/tagged", ", \"tags\": {\"enabled\": true}"),
                                "large", cache("/large", ""),
                                "packed", cache("/packed", ", \"storage\": {\"compressAbove\": \"1Ki\"}"),
                                "limited", cache("/limited", "")),
                        Map.of(),
                        Map.of(
                                "limited2", limit("shop/second", "/limited"),
                                "limited3", limit("shop/third", "/limited"),
                                "counted1", limit(Documents.CLUSTER, "/counted"),
                                "counted2", limit("shop/second", "/counted")))
                .withGeneration(1);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /plain/missed%d, /plain/hit /tagged /large /packed /limited",
        "PUT, /plain/changed%d, /plain/hit /tagged /large /packed /limited",
        "GET, /counted?%d, /plain/hit /tagged /large /packed"
    })
    void theProxyServesHitsWhileWritesWait(String method, String written, String hits) throws Exception {
        try (RedisServers servers = new RedisServers();
                Origin app = new Origin()) {
            Server paused = servers.primary();
            Redtier.Builder policies = Redtier.builder()
                    .commandTimeout(COMMAND_TIMEOUT)
                    .document(document(paused, servers.primary(), servers.primary()));
            List.of("/plain/hit", "/tagged", "/limited", "/counted").forEach(path -> app.answer(path));
            List.of("/large", "/packed")
                    .forEach(path ->
                            app.answer(path, request -> request.response().end("x".repeat(200_000))));
            try (Sidecar sidecar = Sidecars.start(app, policies, 1);
                    Jedis redis = paused.connect()) {
                List<String> paths = List.of(hits.split(" "));
                paths.forEach(path -> eventually()
                        .until(() -> isHit(send(sidecar, "GET", path).join())));
                awaitHitsBeforeWrites(
                        redis, writes -> IntStream.range(0, WRITES).allMatch(i -> {
                            String path = written.formatted(keys.incrementAndGet());
                            app.answer(path);
                            writes.add(send(sidecar, method, path));
                            return isHit(send(sidecar, "GET", paths.get(i % paths.size()))
                                            .join())
                                    && !writes.get(0).isDone();
                        }));
            }
        }
    }

    /** @param traffic starts writes, adds them to the list, and returns whether its reads were hits */
    private static void awaitHitsBeforeWrites(Jedis redis, Predicate<List<CompletableFuture<?>>> traffic) {
        eventually("hits overtake the writes").until(() -> {
            List<CompletableFuture<?>> writes = new ArrayList<>();
            redis.clientPause(3_600_000, ClientPauseMode.WRITE);
            try {
                return traffic.test(writes) && writes.stream().noneMatch(CompletableFuture::isDone);
            } finally {
                redis.clientUnpause();
                writes.forEach(CompletableFuture::join);
            }
        });
    }

    private CompletableFuture<HttpResponse<String>> send(Sidecar sidecar, String method, String path) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + sidecar.port() + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static boolean isHit(HttpResponse<?> response) {
        return CachingWorld.status(response).startsWith("redtier; hit");
    }

    @Test
    void theLocalApiServesHitsWhileWritesWait(@TempDir Path directory) throws Exception {
        String policies = """
                caches.plain.ttl=1h
                caches.plain.negative-ttl=1h
                caches.tagged.ttl=1h
                caches.tagged.tags.enabled=true
                caches.hashes.ttl=1h
                caches.hashes.negative-ttl=1h
                caches.hashes.storage.format=hash
                caches.due.ttl=1h
                caches.due.stampede-protection.mode=probabilistic
                caches.due.stampede-protection.beta=1000000000
                """;
        Map<String, String> values = Map.of(
                "plain/keys/small", "1",
                "plain/keys/large", '"' + "x".repeat(200_000) + '"',
                "plain/keys/absent", "null",
                "tagged/keys/1", "1",
                "hashes/keys/1", "{\"name\":\"tea\"}",
                "hashes/keys/absent", "null");
        try (ApiWorld world = new ApiWorld(
                        directory,
                        policies,
                        ApiLimits.DEFAULT,
                        Map.of(),
                        builder -> builder.commandTimeout(COMMAND_TIMEOUT));
                Jedis redis = world.redis.connect()) {
            // With this beta, a value is due for a refresh as soon as a load has stored it.
            String lease = world.call("GET", "caches/due/keys/1").get("lease");
            world.call("PUT", "caches/due/keys/1?lease=" + lease, "1");
            values.forEach((path, value) -> assertThat(
                            world.call("PUT", "caches/" + path, value).status())
                    .isEqualTo(200));
            awaitHitsBeforeWrites(redis, writes -> {
                for (int i = 0; i < WRITES; i++) {
                    writes.add(world.start("PUT", "caches/plain/keys/put" + i, "1"));
                    writes.add(world.start("GET", "caches/hashes/keys/missed" + keys.incrementAndGet(), ""));
                }
                eventually().until(() -> !redis.info("clients").contains("blocked_clients:0"));
                return Stream.concat(values.keySet().stream(), Stream.of("due/keys/1"))
                        .allMatch(path -> world.call("GET", "caches/" + path + "?refresh=true")
                                .get("status")
                                .equals("hit"));
            });
        }
    }
}
