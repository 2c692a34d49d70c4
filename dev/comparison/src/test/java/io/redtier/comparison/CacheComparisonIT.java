package io.redtier.comparison;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/**
 * Sends the same {@link Traffic} to two instances of an application without a cache, and to two instances with Redtier. No request
 * may fail only with Redtier, and a cached method may add only {@code maxWait} and its Redis timeouts.
 *
 * <p>A seed fixes the choices, but not the timing. {@code -Dcomparison.seeds=50} sets the number of seeds, and
 * {@code -Dcomparison.seed=7} the first one.
 */
@Timeout(300)
class CacheComparisonIT {
    /** What a busy machine may add to a call. Together with the other bounds, it stays below the default lease of 10 s. */
    private static final Duration SCHEDULING = Duration.ofSeconds(3);

    /** A miss reads, asks for the lease, checks again after a wait, and stores. */
    private static final int REDIS_CALLS = 4;

    private static RedisServers servers;
    private static RedisServers.Server redis;
    private static List<Instance> plain;
    private static List<Instance> cached;

    enum RedisState {
        HEALTHY,
        PAUSED,
        /** The memory that cached values may use is exhausted. */
        AT_RESERVE,
        FULL,
        DOWN
    }

    @BeforeAll
    static void start() {
        servers = new RedisServers();
        redis = servers.primary();
        plain = List.of(Instance.withoutCache(), Instance.withoutCache());
        cached = List.of(Instance.withRedtier(redis), Instance.withRedtier(redis));
    }

    @AfterAll
    static void stop() throws IOException {
        Stream.of(plain, cached).flatMap(List::stream).forEach(Instance::close);
        servers.close();
    }

    static Stream<Arguments> seeds() {
        long first = Long.getLong("comparison.seed", 0);
        RedisState[] states = RedisState.values();
        return LongStream.range(first, first + Long.getLong("comparison.seeds", states.length))
                .mapToObj(seed -> Arguments.of(seed, states[Math.floorMod(seed, states.length)]));
    }

    @ParameterizedTest(name = "seed {0}, Redis {1}")
    @MethodSource("seeds")
    void redtierFailsNoCallAndAddsAtMostMaxWaitAndRedisTimeouts(long seed, RedisState state) {
        Random random = new Random(seed);
        List<Traffic> kinds = new ArrayList<>(List.of(Traffic.values()));
        Collections.shuffle(kinds, random);
        Duration timeouts = Instance.COMMAND_TIMEOUT.multipliedBy(state == RedisState.PAUSED ? REDIS_CALLS : 0);
        awaitCaching();
        enter(state);
        try {
            for (Traffic kind : kinds) {
                compare("seed " + seed + ", " + kind, kind, random.nextLong(), Instance.MAX_WAIT.plus(timeouts));
            }
        } finally {
            leave(state);
        }
    }

    private static void compare(String name, Traffic kind, long seed, Duration bound) {
        try (Round without = new Round(name, seed, plain);
                Round with = new Round(name, seed, cached)) {
            kind.send(without);
            List<String> expected = without.finish();
            kind.send(with);
            List<String> actual = with.finish();

            assertThat(expected.contains("failed")).as("%s: failures", name).isEqualTo(kind == Traffic.THROWING);
            assertThat(actual).as(name).hasSameSizeAs(expected);
            for (int i = 0; i < expected.size(); i++) {
                // A call that would throw may get a cached value instead.
                if (!expected.get(i).equals("failed")) {
                    assertThat(actual.get(i)).as("%s: response %d", name, i).isEqualTo(expected.get(i));
                }
            }
            assertThat(with.runs()).as("%s: runs of the methods", name).isLessThanOrEqualTo(without.runs());
            assertThat(with.mostAdded()).as("%s: time added to a call", name).isLessThan(bound.plus(SCHEDULING));
        }
    }

    /** Waits until each instance gets a value that the other has cached, so that each seed starts with a working cache. */
    private static void awaitCaching() {
        eventually("both instances use the cache").until(() -> {
            String key = UUID.randomUUID().toString();
            cached.get(0).queries().bounded(key, () -> "stored");
            return cached.get(1).queries().bounded(key, () -> "missed").equals("stored");
        });
    }

    private static void enter(RedisState state) {
        switch (state) {
            case HEALTHY -> {}
            case PAUSED -> redis.suspend();
            case AT_RESERVE -> fillTo(95);
            case FULL -> fillTo(110);
            case DOWN -> redis.kill();
        }
    }

    private static void fillTo(int percent) {
        try (Jedis admin = redis.connect()) {
            // Large enough that the buffers of clients do not change the state.
            admin.setrange("filler", 48_000_000, "x");
            long used = Long.parseLong(admin.info("memory").replaceFirst("(?s).*?used_memory:(\\d+).*", "$1"));
            admin.configSet("maxmemory", String.valueOf(used * 100 / percent));
        }
    }

    private static void leave(RedisState state) {
        if (state == RedisState.PAUSED) {
            redis.resume();
        } else if (state == RedisState.DOWN) {
            redis = servers.restart(redis);
        }
        try (Jedis admin = redis.connect()) {
            admin.configSet("maxmemory", "0");
            admin.flushAll();
        }
    }
}
