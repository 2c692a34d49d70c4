package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RawJson;
import io.redtier.sidecar.ApiWorld.Reply;
import io.redtier.sidecar.api.ApiLimits;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** The calls of the local API for many keys of a cache. */
@Timeout(300)
class LocalApiBulkCachesIT {
    private static final String POLICIES = """
            caches.products.ttl=1h
            caches.products.negative-ttl=1h
            caches.products.tags.enabled=true
            caches.hashes.ttl=1h
            caches.hashes.storage.format=hash
            caches.hashes.storage.max-value-size=2Mi
            caches.near.ttl=1h
            caches.near.near-cache.ttl=1h
            caches.near.storage.compress-above=64
            caches.near.storage.max-value-size=2Mi
            caches.large.ttl=1h
            caches.large.storage.max-value-size=2Mi
            caches.small.ttl=1h
            caches.small.storage.max-value-size=1Ki
            caches.counted.ttl=1h
            caches.sessions.ttl=1h
            caches.sessions.only-copy=true
            caches.sessions.storage.max-value-size=1Ki
            caches.behind.ttl=1h
            caches.behind.strategy=write-behind
            caches.stale.ttl=1h
            caches.stale.near-cache.ttl=100ms
            caches.stale.on-redis-failure.mode=serve-stale
            caches.stale.on-redis-failure.stale-for=1h
            """;
    private static final String NOTHING_SKIPPED = "{\"skipped\":[]}";
    private static final String NO_VALUES = "{\"values\":{}}";

    private static ApiWorld world;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        world = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of());
    }

    @AfterEach
    void nothingStaysOpen() {
        world.awaitIdle();
    }

    @AfterAll
    static void stop() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"products", "hashes", "near", "behind"})
    void valuesKeepTheirDigitsAndReachJava(String cache) {
        String price = "{\"price\":12345678901234567890.10}";
        String odd = "ä/\"\n😀";
        String body = "{\"values\":{\"a\":{},\"ä/\\\"\\n😀\":" + price + ",\"a\":" + price + "}}";

        assertThat(bulk(cache, "put", body).body()).isEqualTo(NOTHING_SKIPPED);

        assertThat(get(cache, "a", "missing", "a").body()).isEqualTo("{\"values\":{\"a\":" + price + "}}");
        assertThat(values(get(cache, "a", odd))).containsOnlyKeys("a", odd);
        assertThat(world.java.cache(cache, RawJson.class).get(odd, key -> null).value())
                .hasToString(price);
        assertThat(bulk(cache, "invalidate", keys("a", "a", "missing")).status())
                .isEqualTo(204);
        // An invalidation does not discard a change that waits to be written.
        assertThat(values(get(cache, "a", odd))).hasSize(cache.equals("behind") ? 2 : 1);
    }

    @Test
    void emptyListsAreFine() {
        assertThat(get("products").body()).isEqualTo(NO_VALUES);
        assertThat(bulk("products", "put", NO_VALUES).body()).isEqualTo(NOTHING_SKIPPED);
        assertThat(bulk("products", "invalidate", keys()).status()).isEqualTo(204);
    }

    @Test
    void nullIsAnAbsenceOnlyWithANegativeTtl() {
        String absence = "{\"values\":{\"gone\":null}}";
        put("small", Map.of("gone", 1));

        assertThat(bulk("products", "put", absence).body()).isEqualTo(NOTHING_SKIPPED);
        assertThat(bulk("small", "put", absence).body()).isEqualTo("{\"skipped\":[\"gone\"]}");

        assertThat(get("products", "gone").body()).isEqualTo(absence);
        assertThat(get("small", "gone").body()).isEqualTo(NO_VALUES);
    }

    @Test
    void aTtlAndTagsApplyToEachValue() {
        bulk("products", "put?ttl=10m&tag=tea", "{\"values\":{\"green\":1,\"black\":2}}");
        put("products", Map.of("coffee", 3));
        try (Jedis redis = world.redis.connect()) {
            assertThat(redis.keys("*products:{black}")).singleElement().matches(key -> redis.ttl(key) <= 600);
        }

        world.call("POST", "tags/invalidate", "{\"tags\":[\"tea\"]}");

        assertThat(values(get("products", "green", "black", "coffee"))).containsOnlyKeys("coffee");
    }

    @ParameterizedTest
    @ValueSource(strings = {"large", "hashes"})
    void aPurgeHidesTheValues(String cache) {
        put(cache, Map.of("purged", Map.of()));
        world.java.cache(cache, RawJson.class).invalidateAll();
        patiently().until(() -> get(cache, "purged").body(), NO_VALUES::equals);
    }

    @Test
    void aReadTakesNoLeaseAndWritesEndOthers() {
        get("small", "written", "invalidated");
        String written = world.call("GET", "caches/small/keys/written").get("lease");
        String invalidated = world.call("GET", "caches/small/keys/invalidated").get("lease");

        put("small", Map.of("written", 2));
        bulk("small", "invalidate", keys("invalidated"));

        assertThat(world.call("PUT", "caches/small/keys/written?lease=" + written, "1")
                        .status())
                .isEqualTo(200);
        assertThat(world.call("PUT", "caches/small/keys/invalidated?lease=" + invalidated, "1")
                        .status())
                .isEqualTo(200);
        assertThat(values(get("small", "written", "invalidated"))).isEqualTo(Map.of("written", 2));
    }

    @ParameterizedTest
    @CsvSource({"small,200", "sessions,413"})
    void aValueThatIsTooLargeRemovesTheOldOne(String cache, int status) {
        put(cache, Map.of("grown", 1));

        Reply reply = put(cache, Map.of("grown", "x".repeat(2000), "other", 2));

        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.body()).contains("grown");
        assertThat(values(get(cache, "grown", "other"))).isEqualTo(Map.of("other", 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put            | {"values":{"new":{},"":{}}}         | index 1 has 0 characters
            put            | {"values":{"new":{},"b":}}          | must be JSON
            put            | {"values":{"new":{}},"ttl":1}       | must be JSON
            put?tag=a      | {"values":{"new":{}}}               | does not enable tags
            put?ttl=0s     | {"values":{"new":{}}}               | ttl is zero
            invalidate     | {"keys":["kept",7]}                 | must be JSON
            invalidate     | {"keys":["kept","\\ud83d"]}         | unpaired surrogate
            get            | {"keys":"kept"}                     | must be JSON
            get?lease=true | {"keys":[]}                         | is unknown
            """)
    void invalidInputChangesNothing(String operation, String body, String detail) {
        put("hashes", Map.of("kept", Map.of()));

        Reply reply = bulk("hashes", operation, body);

        assertThat(reply.problem()).isEqualTo("400 bad-request");
        assertThat(reply.get("detail")).contains(detail);
        assertThat(values(get("hashes", "kept", "new"))).containsOnlyKeys("kept");
    }

    @Test
    void aLastValueThatIsNoHashPreventsAllWrites() {
        Map<String, Object> values = numbered("late", 2000, Map.of());
        values.put("scalar", 1);

        assertThat(put("hashes", values).get("detail")).contains("key \"scalar\"", "storage.format");
        assertThat(get("hashes", "late0").body()).isEqualTo(NO_VALUES);
    }

    @Test
    void aCallTakesTenThousandKeys() {
        Map<String, Object> values = numbered("many", 10_000, 1);
        String[] keys = values.keySet().toArray(String[]::new);

        assertThat(put("small", values).body()).isEqualTo(NOTHING_SKIPPED);
        values.put("more", 1);
        assertThat(put("small", values).problem()).isEqualTo("413 too-large");
        assertThat(get("small", values.keySet().toArray(String[]::new)).problem())
                .isEqualTo("413 too-large");

        assertThat(values(get("small", keys))).hasSize(10_000);
        assertThat(bulk("small", "invalidate", keys(keys)).status()).isEqualTo(204);
        assertThat(get("small", keys).body()).isEqualTo(NO_VALUES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"large", "hashes", "near", "behind"})
    void theRemainingKeysArriveInLaterCalls(String cache) {
        Map<String, Object> stored = numbered("page", 6, Map.of("text", "x".repeat(300_000)));
        stored.put("tiny", Map.of("text", ""));
        stored.put("alone", Map.of("text", "y".repeat(cache.equals("behind") ? 1_000_000 : 1_500_000)));
        assertThat(put(cache, stored).body()).isEqualTo(NOTHING_SKIPPED);
        stored.putAll(numbered("none", 200, null));

        Map<String, Object> received = new HashMap<>();
        List<String> open = List.copyOf(stored.keySet());
        int calls = 0;
        for (; !open.isEmpty(); calls++) {
            Reply page = get(cache, open.toArray(String[]::new));
            int asked = open.size();
            received.putAll(values(page));
            open = page.json().getJsonArray("remaining", new JsonArray()).stream()
                    .map(String.class::cast)
                    .toList();
            assertThat(open).hasSizeLessThan(asked);
        }

        stored.values().removeIf(value -> value == null);
        assertThat(received.equals(stored)).isTrue();
        assertThat(calls).isBetween(3, 5);
    }

    @Test
    void eachCallIsOnePipelineAndItsKeysAreCounted() throws Exception {
        Map<String, Object> values = numbered("hit", 100, "x".repeat(100));
        String[] keys = values.keySet().toArray(String[]::new);
        put("counted", values);
        get("counted", keys);

        assertThat(world.management("/metrics"))
                .containsPattern("redtier_cache_calls_total\\{cache=\"counted\".*result=\"hit\".*} 100.0")
                .containsPattern("redtier_cache_puts_total\\{cache=\"counted\".*} 100.0");
        try (Jedis redis = world.redis.connect()) {
            // Redis reads a pipeline in several parts, and background tasks add some more.
            assertThat(fewestReads(redis, () -> get("counted", keys))).isLessThan(10);
            assertThat(fewestReads(redis, () -> put("counted", values))).isLessThan(15);
            assertThat(fewestReads(redis, () -> bulk("counted", "invalidate", keys(keys))))
                    .isLessThan(15);
        }
    }

    @Test
    void changesThatAreWrittenBehindArePipelined() {
        Map<String, Object> values = numbered("change", 100, "x".repeat(100));
        String[] keys = values.keySet().toArray(String[]::new);

        try (Jedis redis = world.redis.connect()) {
            assertThat(fewestReads(redis, () -> put("behind", values))).isLessThan(20);
            assertThat(fewestReads(
                            redis, () -> assertThat(values(get("behind", keys))).isEqualTo(values)))
                    .isLessThan(20);
        }
    }

    /** Returns how often Redis reads from its sockets during a call, which each round trip needs at least once. */
    private static long fewestReads(Jedis redis, Runnable call) {
        return IntStream.range(0, 5)
                .mapToLong(attempt -> {
                    redis.configResetStat();
                    call.run();
                    Matcher reads =
                            Pattern.compile("total_reads_processed:(\\d+)").matcher(redis.info("stats"));
                    assertThat(reads.find()).isTrue();
                    return Long.parseLong(reads.group(1));
                })
                .min()
                .orElseThrow();
    }

    @Test
    void withoutRedisEachCallFollowsThePolicy(@TempDir Path directory) throws IOException {
        try (ApiWorld down = new ApiWorld(directory, POLICIES, ApiLimits.DEFAULT, Map.of(), defaults -> defaults)) {
            patiently().until(() -> {
                down.call("PUT", "caches/stale/keys/a", "1");
                down.call("POST", "caches/stale/bulk/get", keys("a"));
                down.call("POST", "caches/stale/bulk/get", keys("a"));
                return down.management("/metrics")
                        .lines()
                        .anyMatch(line -> line.matches(".*\"stale\".*near_hit.*} [1-9].*"));
            });
            down.redis.close();

            patiently()
                    .until(
                            () -> down.call("POST", "caches/stale/bulk/get", keys("a", "b"))
                                    .body(),
                            "{\"values\":{\"a\":1},\"stale\":[\"a\"]}"::equals);
            for (String cache : List.of("small", "hashes", "products")) {
                assertThat(down.call("POST", "caches/" + cache + "/bulk/get", keys("a"))
                                .body())
                        .isEqualTo(NO_VALUES);
            }
            assertThat(down.call("POST", "caches/sessions/bulk/get", keys("a")).problem())
                    .isEqualTo("503 unavailable");
            assertThat(down.call("POST", "caches/small/bulk/put", "{\"values\":{\"a\":1}}")
                            .problem())
                    .isEqualTo("503 unavailable");
            assertThat(down.call("POST", "caches/stale/bulk/invalidate", keys("a"))
                            .status())
                    .isEqualTo(202);
            assertThat(down.call("POST", "caches/stale/bulk/get", keys("a")).body())
                    .isEqualTo(NO_VALUES);
            assertThat(down.call("POST", "caches/sessions/bulk/invalidate", keys("a"))
                            .status())
                    .isEqualTo(503);
        }
    }

    private static Map<String, Object> numbered(String prefix, int count, Object value) {
        Map<String, Object> values = new LinkedHashMap<>();
        IntStream.range(0, count).forEach(i -> values.put(prefix + i, value));
        return values;
    }

    private static String keys(String... keys) {
        return JsonObject.of("keys", List.of(keys)).encode();
    }

    private static Map<String, Object> values(Reply reply) {
        return reply.json().getJsonObject("values").getMap();
    }

    private static Reply get(String cache, String... keys) {
        return bulk(cache, "get", keys(keys));
    }

    private static Reply put(String cache, Map<String, Object> values) {
        return bulk(cache, "put", JsonObject.of("values", values).encode());
    }

    private static Reply bulk(String cache, String operation, String body) {
        return world.call("POST", "caches/" + cache + "/bulk/" + operation, body);
    }
}
