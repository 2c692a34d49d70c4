package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Path;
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
