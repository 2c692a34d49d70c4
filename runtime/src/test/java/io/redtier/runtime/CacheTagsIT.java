package io.redtier.runtime;

import static io.redtier.runtime.testing.TaggedCaches.TAGS;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import io.redtier.runtime.testing.TaggedCaches;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Tags on each way to read and write a cache. */
@Timeout(300)
class CacheTagsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Item(String name, String category) {}

    private static final Item LAMP = new Item("lamp", "light");
    private static final Item DESK = new Item("desk", "wood");
    private static final CacheTagger<Item> BY_CATEGORY =
            (key, item) -> List.of(item == null ? "missing" : "category:" + item.category());

    private static Redtier instance(String fields) {
        return TaggedCaches.instance(REDIS.server(), fields);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ", \"storage\": {\"format\": \"Hash\"}",
                ", \"storage\": {\"compressAbove\": \"10\"}",
                ", \"nearCache\": {}",
                ", \"stampedeProtection\": {\"mode\": \"None\"}"
            })
    void everyWriteStoresTagsAndEveryReadChecksThem(String fields) {
        try (Redtier redtier = instance(TAGS + ", \"strategy\": \"WriteThrough\"" + fields)) {
            Cache<Item> plain = redtier.cache("products", Item.class);
            Cache<Item> products = plain.taggedBy(BY_CATEGORY);
            AsyncCache<Item> async = redtier.asyncCache("products", Item.class).taggedBy(BY_CATEGORY);
            List<String> keys =
                    List.of("get", "put", "writer", "putAll", "getAll", "field", "asyncGet", "asyncPut", "absent");
            products.get("get", key -> LAMP);
            products.put("put", LAMP);
            products.put("writer", LAMP, (key, item) -> {});
            products.putAll(Map.of("putAll", LAMP, "kept", DESK));
            products.getAll(List.of("getAll"), missing -> Map.of("getAll", LAMP));
            products.getField("field", "name", String.class, key -> LAMP);
            load(async, "asyncGet", LAMP);
            async.put("asyncPut", LAMP).toCompletableFuture().join();
            products.get("absent", key -> null);
            plain.put("untagged", LAMP);
            assertThat(plain.getAll(keys, missing -> Map.of()).values()).allMatch(Lookup::isHit);
            assertThat(plain.getField("field", "name", String.class, key -> DESK)
                            .value())
                    .isEqualTo("lamp");
            assertThat(plain.explain("absent").absent()).isTrue();
            assertThat(plain.explain("get").where()).isNotEqualTo(CacheExplanation.Where.NOWHERE);

            assertThat(async.invalidateTags("category:light", "missing")
                            .toCompletableFuture()
                            .join())
                    .isTrue();

            assertThat(keys).allMatch(key -> plain.explain(key).where() == CacheExplanation.Where.NOWHERE);
            Lookup<Item> reloaded = new Lookup<>(DESK, Source.LOADED);
            assertThat(plain.get("get", key -> DESK)).isEqualTo(reloaded);
            assertThat(plain.get("absent", key -> DESK)).isEqualTo(reloaded);
            assertThat(load(async, "put", DESK)).isEqualTo(reloaded);
            assertThat(plain.getAll(List.of("putAll"), missing -> Map.of("putAll", DESK)))
                    .containsValue(reloaded);
            assertThat(plain.getField("field", "name", String.class, key -> DESK)
                            .value())
                    .isEqualTo("desk");
            assertThat(redtier.internals().cacheSteps("products", Item.class).find("writer"))
                    .isNull();
            assertThat(List.of("kept", "untagged", "get", "put", "putAll"))
                    .allMatch(key -> plain.get(key, same -> null).isHit());
        }
    }

    private static Lookup<Item> load(AsyncCache<Item> cache, String key, Item item) {
        return cache.get(key, same -> CompletableFuture.completedFuture(item))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aTagSpansTheCachesOfOnePolicyInAllInstances() {
        try (Redtier one = instance(TAGS);
                Redtier other = instance(TAGS)) {
            for (String name : List.of("products", "lists", "other")) {
                other.cache(name, String.class).tagged("a").tagged("b").put("key", "old");
            }
            assertThat(one.cache("products", String.class).invalidateTags("a")).isTrue();
            for (String name : List.of("products", "lists")) {
                eventually()
                        .until(
                                () -> other.cache(name, String.class)
                                        .get("key", key -> "new")
                                        .value(),
                                "new"::equals);
            }
            assertThat(other.cache("other", String.class)
                            .get("key", key -> "new")
                            .value())
                    .isEqualTo("old");

            assertThat(other.invalidateTags(List.of("b"))).isTrue();
            assertThat(other.cache("other", String.class)
                            .get("key", key -> "new")
                            .value())
                    .isEqualTo("new");
        }
    }

    @Test
    void aNearCacheDropsAValueWithoutReadingRedisAndDoesNotServeItStale() {
        String fields = TAGS + ", \"nearCache\": {\"ttl\": \"1h\"}, \"onRedisFailure\": {\"mode\": \"ServeStale\"}";
        var server = REDIS.servers().primary();
        try (Redtier one = TaggedCaches.instance(server, fields);
                Redtier other = TaggedCaches.instance(server, fields)) {
            Cache<String> near = other.cache("products", String.class).taggedBy((key, value) -> List.of(key));
            for (String key : List.of("a", "b")) {
                eventually().until(() -> near.get(key, same -> "old").source(), source -> source == Source.NEAR_HIT);
            }
            one.invalidateTags(List.of("a"));
            CacheSteps<String> steps = other.internals().cacheSteps("products", String.class);
            eventually().until(() -> steps.find("a") == null);
            assertThat(near.get("b", key -> "new").source()).isEqualTo(Source.NEAR_HIT);
            server.kill();
            eventually().until(() -> near.get("b", key -> "new").source(), source -> source == Source.STALE);
            assertThat(near.get("a", key -> "new")).isEqualTo(new Lookup<>("new", Source.BYPASS));
            assertThat(near.invalidateTags("b")).isFalse();
        }
    }

    @Test
    void refreshAheadWarmUpAndWriteBehindKeepTags() {
        String ahead =
                "\"ttl\": \"2s\", \"tags\": {}, \"strategy\": \"RefreshAhead\", \"refreshAhead\": {\"threshold\": \"1s\"}";
        try (Redtier redtier = instance(ahead)) {
            Cache<Item> products = redtier.cache("products", Item.class).taggedBy(BY_CATEGORY);
            products.put("key", LAMP);
            eventually().until(() -> products.get("key", key -> DESK).equals(new Lookup<>(DESK, Source.HIT)));
            products.invalidateTags("category:wood");
            assertThat(products.explain("key").where()).isEqualTo(CacheExplanation.Where.NOWHERE);
        }
        try (Redtier redtier = instance(TAGS + ", \"strategy\": \"WriteBehind\", \"warmUp\": {}")) {
            Cache<Item> lists = redtier.cache("lists", Item.class).taggedBy(BY_CATEGORY);
            lists.warmUp(limit -> List.of("warm"), keys -> Map.of("warm", LAMP)).join();
            lists.put("pending", LAMP);
            lists.get("pending", key -> DESK);
            assertThat(lists.getAll(List.of("warm", "pending"), keys -> Map.of())
                            .values())
                    .allMatch(Lookup::isHit);
            lists.invalidateTags("category:light");
            assertThat(lists.get("warm", key -> DESK).value()).isEqualTo(DESK);
            assertThat(lists.get("pending", key -> DESK))
                    .as("the pending change is read again")
                    .isEqualTo(new Lookup<>(LAMP, Source.LOADED));
        }
    }

    @Test
    void aHitIsOneCommandAndAnInvalidationTouchesNoValue() throws IOException {
        try (Redtier redtier = instance(TAGS)) {
            Cache<String> products = redtier.cache("products", String.class).tagged("a", "b", "c");
            products.put("42", "lamp");
            long start = System.nanoTime();
            List<String> hits = RoundTrips.during(REDIS.server(), "catalog:", () -> IntStream.range(0, 50)
                    .forEach(i -> assertThat(products.get("42", key -> "never").source())
                            .isEqualTo(Source.HIT)));
            long seconds = 1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start);
            assertThat(hits).filteredOn(line -> line.contains("{42}")).hasSize(50);
            assertThat(hits.size() - 50L)
                    .as("refreshes of the log and the generation")
                    .isLessThanOrEqualTo(3 * seconds);
            assertThat(RoundTrips.during(REDIS.server(), "{42}", () -> products.invalidateTags("b")))
                    .isEmpty();
        }
    }

    @Test
    void invalidTagsAreAnErrorOrLeaveTheValueUncached() {
        try (Redtier redtier = instance(TAGS);
                Redtier disabled = instance("\"ttl\": \"1h\"");
                Jedis redis = REDIS.server().connect()) {
            Cache<String> products = redtier.cache("products", String.class);
            for (String tag :
                    new String[] {null, "", "a b", "a,b", "a\r\nb", "a\u0000", "a\u2028", "\uD800", "x".repeat(257)}) {
                assertThatThrownBy(() -> products.tagged(tag)).hasMessageStartingWith("a tag ");
                assertThatThrownBy(() -> products.invalidateTags("fine", tag))
                        .isInstanceOf(IllegalArgumentException.class);
                assertThat(products.taggedBy((key, value) -> Arrays.asList("fine", tag))
                                .get("bad", key -> "value")
                                .value())
                        .isEqualTo("value");
            }
            List<String> many =
                    IntStream.rangeClosed(0, 1000).mapToObj(i -> "t" + i).toList();
            assertThatThrownBy(() -> products.tagged(many.toArray(String[]::new)))
                    .hasMessageContaining("more than 1000 tags");
            assertThat(products.taggedBy((key, value) -> many).put("bad", "value"))
                    .isFalse();
            assertThat(products.taggedBy((key, value) -> null).put("bad", "value"))
                    .isFalse();
            assertThat(disabled.cache("products", String.class)
                            .tagged("a")
                            .get("bad", key -> "value")
                            .value())
                    .isEqualTo("value");
            assertThat(redis.keys("*{bad}*")).isEmpty();

            assertThat(products.taggedBy((key, value) -> many.subList(0, 999))
                            .tagged("Küche:" + "x".repeat(250))
                            .put("most", "old"))
                    .isTrue();
            assertThat(products.get("most", key -> "new").value()).isEqualTo("old");
            products.invalidateTags("Küche:" + "x".repeat(250));
            assertThat(products.get("most", key -> "new").value()).isEqualTo("new");
        }
    }
}
