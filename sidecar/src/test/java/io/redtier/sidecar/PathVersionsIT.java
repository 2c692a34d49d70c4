package io.redtier.sidecar;

import static io.redtier.runtime.testing.MemoryFaults.limit;
import static io.redtier.runtime.testing.MemoryFaults.reachReserve;
import static io.redtier.runtime.testing.MemoryFaults.used;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Invalidation by path on a Redis that is short of memory. */
@Timeout(300)
class PathVersionsIT {
    private static final String PAGE = "/p/1?lang=en";
    private static final String VERSION = "hello:pages:{#/p/1}";

    private CachingWorld world;
    private Jedis redis;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        world = new CachingWorld(directory, Map.of("pages", CachingWorld.cache("/p/**")));
        world.origin.answer("/p/1", "X-Any", "a");
        redis = new Jedis(world.redis.host(), 6379);
    }

    @AfterEach
    void stop() {
        redis.close();
        world.close();
    }

    @Test
    void aPageStaysInvalidWhenRedisEvictsItsVersion() throws Exception {
        String old = world.hit(PAGE).body();
        world.send("PUT", "/p/1");
        redis.del(VERSION);
        awaitForgottenVersion();
        assertThat(world.get(PAGE).body()).isNotEqualTo(old);
    }

    @Test
    void aVersionLivesLittleLongerThanItsResponses() throws Exception {
        world.origin.answer("/p/private", "Cache-Control", "private");
        world.get("/p/private");
        assertThat(redis.ttl("hello:pages:{#/p/private}")).isLessThan(60);
        world.hit(PAGE);
        eventually().untilAsserted(() -> assertThat(redis.ttl(VERSION)).isBetween(3600L, 3660L));
        assertThat(redis.getrange(VERSION, -128, -1))
                .as("what the operator evicts")
                .contains("dmarkx,initial-");
        world.send("PUT", "/p/1");
        assertThat(redis.ttl(VERSION)).isBetween(3600L, 3660L);
    }

    @Test
    void aPageIsLoadedOnceAfterItsVersionWasLost() throws Exception {
        world.hit(PAGE);
        redis.flushAll();
        world.hit(PAGE);
        await().during(Duration.ofMillis(1300)).until(() -> world.get(PAGE).statusCode() == 200);
        assertThat(world.origin.asked("/p/1")).isEqualTo(2);
    }

    @Test
    void aFullRedisTakesTheInvalidationOfACachedPath() throws Exception {
        world.hit(PAGE);
        String before = redis.get(VERSION);
        limit(redis, 1);
        world.send("PUT", "/p/1");
        assertThat(redis.get(VERSION)).isNotEqualTo(before);
    }

    @Test
    void requestsForNewPathsDoNotUseUpTheReserve() throws Exception {
        useMostOfTheReserve();
        assertThat(CachingWorld.status(world.get(PAGE))).contains("detail=no-memory");
        world.send("POST", "/p/1");
        // Ends before a version expires.
        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(redis.keys("hello:pages:*")).isEmpty());
    }

    @Test
    void aResponseThatWasStoredWithoutAVersionIsAMiss() throws Exception {
        String old = world.hit(PAGE).body();
        // Sidecars before 1.3.0 stored an empty string as the version of a path that had none.
        byte[] key = redis.keys("hello:pages:{R*}").iterator().next().getBytes(StandardCharsets.UTF_8);
        String stored = new String(redis.get(key), StandardCharsets.ISO_8859_1);
        redis.set(key, stored.replaceFirst("..initial-.{36}", "`").getBytes(StandardCharsets.ISO_8859_1));
        redis.del(VERSION);
        useMostOfTheReserve();
        awaitForgottenVersion();

        assertThat(world.get(PAGE).body()).isNotEqualTo(old);
        assertThat(redis.exists(VERSION)).isFalse();
    }

    private void useMostOfTheReserve() {
        reachReserve(redis);
        limit(redis, used(redis) * 103 / 100);
    }

    /** The sidecar remembers a version for a second. */
    private void awaitForgottenVersion() {
        await().during(Duration.ofMillis(1100)).until(() -> !redis.exists(VERSION));
    }
}
