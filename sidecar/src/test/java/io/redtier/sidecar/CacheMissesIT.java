package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.MemoryFaults;
import io.redtier.sidecar.MissTraffic.Call;
import io.redtier.sidecar.MissTraffic.Redis;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.SlowLink;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the same random traffic with and without a cache. Each caller gets an outcome that the origin would give to it, causes no
 * additional query, and waits for at most three loads.
 *
 * <p>A seed fixes the choices, but not the timing. {@code -Dmisses.seeds=200} sets the number of seeds, {@code -Dmisses.seed=7} the
 * first one, and {@code -Dmisses.timeout=5} the seconds after which a caller counts as stuck.
 */
@Timeout(300)
class CacheMissesIT {
    private static final RedisServers SERVERS = new RedisServers();
    private static final Origin APP = new Origin();
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();
    private static final Map<Redis, List<MissInstance>> INSTANCES = new EnumMap<>(Redis.class);
    private static SlowLink slowLink;
    private static RedisServers.Server small;

    @BeforeAll
    static void start() {
        RedisServers.Server up = SERVERS.primary();
        RedisServers.Server down = SERVERS.primary();
        small = SERVERS.primary();
        slowLink = new SlowLink(up.port(), Duration.ofMillis(5));
        Map.of(
                        Redis.UP,
                        up.address(),
                        Redis.SLOW,
                        slowLink.address(),
                        Redis.DOWN,
                        down.address(),
                        Redis.FULL,
                        small.address())
                .forEach((redis, address) ->
                        INSTANCES.put(redis, List.of(new MissInstance(address, APP), new MissInstance(address, APP))));
        down.kill();
    }

    @AfterAll
    static void stop() throws IOException {
        INSTANCES.values().forEach(instances -> instances.forEach(MissInstance::close));
        THREADS.shutdownNow();
        APP.close();
        slowLink.close();
        SERVERS.close();
    }

    static Stream<MissTraffic> traffic() {
        long first = Long.getLong("misses.seed", 1);
        return LongStream.range(first, first + Long.getLong("misses.seeds", 18)).mapToObj(MissTraffic::of);
    }

    @ParameterizedTest
    @MethodSource("traffic")
    void aCacheIsNeverWorseThanNoCache(MissTraffic traffic) throws InterruptedException {
        compare(traffic, INSTANCES.get(traffic.redis()));
    }

    static Stream<MissTraffic> trafficWithMemoryFaults() {
        return traffic().map(traffic -> traffic.on(traffic.seed() % 2 == 0 ? Redis.FULL : Redis.EVICTING));
    }

    @ParameterizedTest
    @MethodSource("trafficWithMemoryFaults")
    void aCacheIsNeverWorseThanNoCacheWhileMemoryIsShort(MissTraffic traffic) throws InterruptedException {
        try (MemoryFaults unused =
                traffic.redis() == Redis.FULL ? MemoryFaults.filling(small) : MemoryFaults.evicting(small)) {
            compare(traffic, INSTANCES.get(Redis.FULL));
        }
    }

    private static void compare(MissTraffic traffic, List<MissInstance> instances) throws InterruptedException {
        List<Call> withoutCache = new MissRun(traffic, instances, THREADS, false).play(APP);
        List<Call> additional = new ArrayList<>(new MissRun(traffic, instances, THREADS, true).play(APP));

        withoutCache.forEach(additional::remove);
        assertThat(additional).as("%s: additional queries", traffic).isEmpty();
    }
}
