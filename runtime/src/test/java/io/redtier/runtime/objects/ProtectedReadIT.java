package io.redtier.runtime.objects;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** When a protected read checks whether its thread may wait, and what follows from the answer. */
class ProtectedReadIT {
    private static final String POLICY =
            Instance.PLAIN + ", \"stampedeProtection\": {\"lease\": \"60s\", \"maxWait\": \"60s\"}";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @BeforeEach
    void empty() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
    }

    private static Instance start() {
        return Instance.start(REDIS.server(), POLICY, null);
    }

    private static double waits(Instance app) {
        return app.calls("wait");
    }

    @Test
    void aMissWithoutOtherCallersDoesNotCheckWhetherItMayWait() {
        try (Instance app = start()) {
            AtomicInteger checks = new AtomicInteger();
            ObjectCache cache = app.cache(String.class);

            cache.readProtected("key", () -> checks.incrementAndGet() > 0)
                    .prepareStore("value")
                    .run();

            assertThat(cache.find("key").value()).isEqualTo("value");
            assertThat(checks).hasValue(0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallerThatMayNotWaitLoadsAlongsideAnotherAndIsNotCountedAsWaiting(boolean sameInstance) throws Exception {
        try (Instance one = start();
                Instance other = start()) {
            Instance app = sameInstance ? one : other;
            Read first = one.cache(String.class).readProtected("key", () -> true);

            Read second = CompletableFuture.supplyAsync(
                            () -> app.cache(String.class).readProtected("key", () -> false),
                            Thread.ofPlatform().daemon()::start)
                    .get(20, TimeUnit.SECONDS);

            assertThat(second.hit()).isNull();
            assertThat(waits(app)).isZero();
            second.prepareStore("second").run();
            assertThat(one.cache(String.class).find("key").value()).isEqualTo("second");
            first.abandon();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallerThatMayWaitGetsTheValueOfAnotherAndIsCountedAsWaiting(boolean sameInstance) throws Exception {
        try (Instance one = start();
                Instance other = start()) {
            Instance app = sameInstance ? one : other;
            Read first = one.cache(String.class).readProtected("key", () -> true);
            AtomicInteger checks = new AtomicInteger();

            CompletableFuture<Read> second = CompletableFuture.supplyAsync(
                    () -> app.cache(String.class).readProtected("key", () -> checks.incrementAndGet() > 0),
                    Thread.ofPlatform().daemon()::start);
            eventually().until(() -> waits(app), actual -> actual == 1);
            first.prepareStore("first").run();

            assertThat(second.get(20, TimeUnit.SECONDS).hit().value()).isEqualTo("first");
            assertThat(checks).hasValue(1);
        }
    }
}
