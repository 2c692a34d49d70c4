package io.redtier.testkit;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheExplanation;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocuments;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values with their own TTL, on the test kit's clock. */
class ValueTtlTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String POLICIES = """
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["anywhere:6379"]}},
             "caches": {
               "plain": {COMMON, "negativeTtl": "10m", "invalidation": "Update"},
               "hash": {COMMON, "storage": {"format": "Hash"}},
               "tagged": {COMMON, "tags": {}},
               "near": {COMMON, "nearCache": {"ttl": "1h"}, "onRedisFailure": {"mode": "ServeStale"}},
               "ahead": {COMMON, "strategy": "RefreshAhead", "refreshAhead": {"threshold": "15m"}},
               "behind": {COMMON, "strategy": "WriteBehind"}}}
            """.replace(
                    "COMMON",
                    "\"cluster\": \"shop/shop\", \"policy\": \"shop/catalog\", \"keyPrefix\": \"c:\", \"ttl\": \"1h\","
                            + " \"ttlJitterPercent\": 0");

    record Token(long seconds) {}

    private final InMemoryRedtier kit = InMemoryRedtier.start(
            PolicyDocuments.read(POLICIES.getBytes(StandardCharsets.UTF_8)),
            settings -> settings.commandTimeout(Duration.ofSeconds(10)));
    private final Redtier redtier = kit.redtier();

    @AfterEach
    void stop() {
        kit.close();
    }

    private Cache<Token> cache(String name) {
        return redtier.cache(name, Token.class).withTtl((key, token) -> Duration.ofSeconds(token.seconds()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "hash", "tagged", "near", "behind"})
    void aLoadedValueExpiresAfterItsTtlOrThatOfThePolicy(String name) {
        Cache<Token> tokens = name.equals("tagged") ? cache(name).tagged("all") : cache(name);
        tokens.get("short", key -> new Token(60));
        tokens.getAll(List.of("long"), keys -> Map.of("long", new Token(Long.MAX_VALUE)));
        assertThat(tokens.explain("long").ttl()).isEqualTo(Duration.ofHours(1));

        kit.time().advance(Duration.ofSeconds(59));
        assertThat(tokens.get("short", key -> new Token(1)).value()).isEqualTo(new Token(60));
        kit.time().advance(Duration.ofSeconds(2));
        assertThat(tokens.get("short", key -> new Token(1)).source()).isEqualTo(Source.LOADED);
        assertThat(tokens.get("long", key -> new Token(1)).isHit()).isTrue();
    }

    @Test
    void everyWriteOfAViewUsesItsTtl() {
        Cache<Token> tokens = redtier.cache("plain", Token.class).withTtl(MINUTE);
        tokens.put("put", new Token(1));
        tokens.putAll(Map.of("all", new Token(1)));
        tokens.get("absent", key -> null);
        var async = redtier.asyncCache("plain", Token.class).withTtl(MINUTE);
        async.put("async put", new Token(1)).toCompletableFuture().join();
        async.get("async get", key -> CompletableFuture.completedFuture(new Token(1)))
                .toCompletableFuture()
                .join();

        assertThat(List.of("put", "all", "absent", "async put", "async get"))
                .allSatisfy(key -> assertThat(tokens.explain(key).ttl()).isEqualTo(MINUTE));
    }

    @Test
    void theTimeOfAWriterCountsTowardTheTtl() {
        cache("plain").put("1", new Token(60), (key, token) -> kit.time().advance(Duration.ofSeconds(2)));
        assertThat(cache("plain").explain("1").ttl()).isEqualTo(Duration.ofSeconds(58));
    }

    @Test
    void anExpiredValueIsNotCachedAndRemovesThePreviousOne() {
        Cache<Token> tokens = cache("plain");
        tokens.put("1", new Token(60));
        assertThat(tokens.put("1", new Token(0))).isFalse();
        assertThat(tokens.get("1", key -> new Token(-5))).isEqualTo(new Lookup<>(new Token(-5), Source.LOADED));
        assertThat(tokens.get("1", key -> null).source())
                .as("the function throws")
                .isEqualTo(Source.LOADED);
        assertThat(tokens.explain("1").where()).isEqualTo(CacheExplanation.Where.NOWHERE);
    }

    @Test
    void aValueIsNotServedStaleAfterItsTtl() {
        Cache<Token> reader = redtier.cache("near", Token.class);
        cache("near").put("1", new Token(60));
        eventually().until(() -> reader.get("1", key -> null).source(), source -> source == Source.NEAR_HIT);
        kit.stopRedis();
        assertThat(reader.get("1", key -> null).value()).isEqualTo(new Token(60));

        kit.time().advance(Duration.ofSeconds(61));
        assertThat(reader.get("1", key -> null).source()).isEqualTo(Source.BYPASS);
    }

    @Test
    void theThresholdOfRefreshAheadShrinksWithTheTtl() {
        Cache<Token> tokens = cache("ahead");
        tokens.put("1", new Token(60));
        assertThat(tokens.explain("1").nextRefresh()).isBetween(Duration.ofSeconds(44), Duration.ofSeconds(46));
        assertThat(redtier.internals()
                        .cacheSteps("ahead", Token.class)
                        .find("1")
                        .refreshDue())
                .isFalse();

        kit.time().advance(Duration.ofSeconds(47));
        assertThat(tokens.get("1", key -> new Token(120)).value()).isEqualTo(new Token(60));
        eventually().until(() -> tokens.explain("1").ttl(), value -> value.equals(Duration.ofMinutes(2)));
    }
}
