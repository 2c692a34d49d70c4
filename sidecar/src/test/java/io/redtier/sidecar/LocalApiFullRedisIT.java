package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.sidecar.api.ApiLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** Writes of the local API while Redis is at its reserve, or full. */
@Timeout(300)
class LocalApiFullRedisIT {
    private static final String KEYS = "caches/sessions/keys/";
    private static final String BULK_PUT = "caches/sessions/bulk/put";
    private static final String CHOSEN = "redis.reserve-percent=10";

    @TempDir
    Path directory;

    private ApiWorld world;
    private Jedis redis;

    @AfterEach
    void stop() {
        redis.close();
        world.close();
    }

    private void startAtTheReserve(String property) throws IOException {
        world = new ApiWorld(
                directory,
                "caches.sessions.ttl=1h\n" + property,
                new ApiLimits(50, 3, 3, 3, 1, 1, 1 << 20, Duration.ofMinutes(1)),
                Map.of());
        redis = new Jedis(HostAndPort.from(world.redis.address()));
        world.call("PUT", KEYS + "ann", "1");
        MemoryFaults.reachReserve(redis);
        // The sidecar checks the reserve once per second.
        ApiWorld.patiently().until(() -> {
            world.call("DELETE", KEYS + "loaded");
            String lease = world.call("GET", KEYS + "loaded").get("lease");
            return stored("loaded?lease=" + lease).equals("false");
        });
    }

    private String stored(String target) {
        return world.call("PUT", KEYS + target, "2").get("stored");
    }

    @Test
    void aPutWithoutALeaseIgnoresTheDefaultReserve() throws IOException {
        startAtTheReserve("");
        assertThat(stored("ann")).isEqualTo("true");
        assertThat(stored("bob")).isEqualTo("true");
    }

    @Test
    void atAChosenReserveAPutOnlyReplacesAValue() throws IOException {
        startAtTheReserve(CHOSEN);
        assertThat(stored("ann")).isEqualTo("true");
        assertThat(stored("bob")).isEqualTo("false");
        assertThat(world.call("POST", BULK_PUT, "{\"values\":{\"ann\":3,\"bob\":3}}")
                        .body())
                .isEqualTo("{\"skipped\":[\"bob\"]}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", CHOSEN})
    void atMaxmemoryOnlyAPutOfANewOrLargerValueGets503(String property) throws IOException {
        startAtTheReserve(property);
        MemoryFaults.limit(redis, 1);
        assertThat(stored("ann")).isEqualTo("true");
        for (String key : new String[] {"ann", "bob"}) {
            ApiWorld.Reply reply = world.call("PUT", KEYS + key, '"' + "x".repeat(300) + '"');
            assertThat(reply.status()).isEqualTo(503);
            assertThat(reply.get("detail")).contains("maxmemory");
        }
        ApiWorld.Reply bulk = world.call("POST", BULK_PUT, "{\"values\":{\"bob\":1}}");
        assertThat(bulk.status()).isEqualTo(503);
        assertThat(bulk.get("detail")).contains("maxmemory");
        assertThat(redis.keys("*sessions:{*}")).isEmpty();
    }
}
