package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.testing.StoppedTime;
import io.redtier.testredis.RedisProcess;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A flood of rejected requests costs Redis no more than their decisions. */
@Timeout(180)
class FloodIT {
    private static final int ALLOWED = 20;

    @Test
    void rejectedRequestsAreNotLookedUpInTheCache(@TempDir Path directory) throws Exception {
        LimitEntry limit = SidecarIT.limit("per-ip", ALLOWED, 429, LimitEntry.When.ALWAYS);
        try (CachingWorld world = new CachingWorld(
                directory, Map.of("pages", CachingWorld.cache("/pages/**")), Map.of("per-ip", limit))) {
            world.origin.answer("/pages/x");
            int allowed = 0;
            while (world.get("/pages/x").statusCode() == 200) {
                allowed++;
            }
            assertThat(allowed).isEqualTo(ALLOWED);
            long before = reads(world.redis);
            assertThat(before).isPositive();

            for (int i = 0; i < ALLOWED; i++) {
                assertThat(world.get("/pages/x").statusCode()).isEqualTo(429);
            }
            // None, unless the machine stops for a second now and then.
            assertThat(reads(world.redis) - before).isLessThan(ALLOWED / 2);
        }
    }

    @Test
    void aBusyClientGetsItsLimitFromReservedTokensAndIsThenRejectedInMemory(@TempDir Path directory) throws Exception {
        LimitEntry limit = SidecarIT.limit("per-ip", 100, 429, LimitEntry.When.ALWAYS)
                .withReservation(new LimitEntry.Reservation(25));
        CacheEntry near = CachingWorld.cache(
                Duration.ofHours(1),
                new CacheEntry.NearCache(true, 10, Duration.ofHours(1)),
                new CacheEntry.OnRedisFailure(CacheEntry.OnRedisFailure.Mode.Bypass, null),
                "/near");
        try (CachingWorld world = new CachingWorld(
                directory,
                Map.of("near", near, "pages", CachingWorld.cache("/pages/**")),
                Map.of("per-ip", limit),
                List.of(),
                new StoppedTime())) {
            List<String> paths = List.of("/near", "/pages/x", "/uncached");
            paths.forEach(world.origin::answer);
            int allowed = 0;
            for (int i = 0; i < 130; i++) {
                HttpResponse<?> response = world.get(paths.get(i % paths.size()));
                assertThat(response.headers().firstValue("RateLimit")).isPresent();
                assertThat(response.statusCode()).isIn(200, 429);
                assertThat(response.headers().firstValue("Retry-After").isPresent())
                        .isEqualTo(response.statusCode() == 429);
                allowed += response.statusCode() == 200 ? 1 : 0;
            }
            assertThat(allowed).isEqualTo(100);
            assertThat(inMemory(world, "allowed")).isPositive();
            assertThat(inMemory(world, "rejected")).isEqualTo(10);
        }
    }

    private static double inMemory(CachingWorld world, String result) throws Exception {
        return world.management("/metrics")
                .lines()
                .filter(line -> line.startsWith("redtier_limit_in_memory_total{result=\"" + result))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** How often responses were read. */
    private static long reads(RedisProcess redis) {
        try (Jedis jedis = new Jedis(redis.host(), 6379)) {
            return jedis.info("commandstats")
                    .lines()
                    .filter(line -> line.startsWith("cmdstat_getrange:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll(".*:calls=(\\d+),.*", "$1")))
                    .sum();
        }
    }
}
