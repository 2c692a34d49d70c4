package io.redtier.compiler.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.limit.SubjectUsage;
import io.redtier.runtime.recording.format.RequestRun;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The replay decides random requests as {@code limits.lua} does in a real Redis, whose clock the test replaces. */
class LimitReplayIT {
    private static final long SEED = Long.getLong("advice.seed", 1);
    private static final long START_MICROS = 1_700_000_000_123_456L;
    private static final int COST_OFFSET = 2 + 4 * Double.BYTES;
    private static final List<Algorithm> ALGORITHMS = List.of(
            Algorithm.FixedWindow,
            Algorithm.SlidingWindowLog,
            Algorithm.SlidingWindowCounter,
            Algorithm.TokenBucket,
            Algorithm.LeakyBucket);

    @Test
    void decidesEachRequestAsTheScriptDoes() throws IOException {
        SplittableRandom random = new SplittableRandom(SEED);
        try (RedisServers servers = new RedisServers();
                Jedis redis = servers.primary().connect()) {
            byte[] sha = bytes(redis.scriptLoad(script()));
            long rejected = 0;
            for (int trial = 0; trial < 150; trial++) {
                rejected += trial(
                        redis, sha, limit(ALGORITHMS.get(trial % ALGORITHMS.size()), random), "s" + trial, random);
            }
            assertThat(rejected).as("both outcomes are frequent").isBetween(1_500L, 7_500L);
        }
    }

    private static LimitEntry limit(Algorithm algorithm, SplittableRandom random) {
        Long extra = random.nextBoolean() ? Long.valueOf(random.nextLong(1, 12)) : null;
        Rate rate = new Rate(
                random.nextLong(1, 12),
                Duration.ofMillis(List.of(7, 1_000, 60_000, 3_600_000).get(random.nextInt(4))),
                algorithm == Algorithm.TokenBucket ? extra : null,
                algorithm == Algorithm.LeakyBucket ? extra : null);
        return LimitEntry.builder("shop/shop", "rl:shop:api:l:", algorithm, rate, List.of())
                .build();
    }

    /** Returns the number of rejected requests. */
    private static long trial(Jedis redis, byte[] sha, LimitEntry limit, String subject, SplittableRandom random) {
        SubjectUsage usage = new SubjectUsage("l", limit, subject, null, () -> 0);
        LimitCounter counter = new LimitCounter(limit.algorithm(), limit.rate());
        long window = limit.rate().window().toMillis() * 1_000;
        List<RequestRun> requests = new ArrayList<>();
        long micros = 0;
        long retry = 0;
        long rejected = 0;
        for (int i = 0; i < 60; i++) {
            // Mistakes would show at the moments at which a decision changes.
            micros += switch (random.nextInt(8)) {
                case 0 -> Math.max(0, retry + random.nextInt(-1, 2));
                case 1 -> window + random.nextInt(-1, 2);
                case 2, 3 -> random.nextLong(window / 3);
                default -> 0;
            };
            long cost = random.nextInt(4) == 0 ? random.nextLong(1, 6) : 1;
            long now = START_MICROS + micros;
            byte[] argument = usage.arguments().get(1).clone();
            ByteBuffer.wrap(argument).putDouble(COST_OFFSET, (double) cost);
            ByteBuffer reply = ByteBuffer.wrap((byte[]) redis.evalsha(
                    sha,
                    List.of(bytes(usage.key())),
                    List.of(bytes("1"), argument, bytes(now / 1_000_000), bytes(now % 1_000_000))));
            long allowed = (long) reply.getDouble(Double.BYTES);
            retry = (long) reply.getDouble(4 * Double.BYTES);

            assertThat(counter.take(now, 1, cost))
                    .as("request %d of %s %s, seed %d", i, limit.algorithm(), limit.rate(), SEED)
                    .isEqualTo(allowed);
            rejected += 1 - allowed;
            requests.add(RequestRun.of(1, micros, cost));
        }
        assertThat(new SubjectReplay(requests, START_MICROS, 1).rejected(limit.algorithm(), limit.rate()))
                .isEqualTo((double) rejected);
        return rejected;
    }

    /** Takes the time from two more arguments. Keys do not expire, because the real clock would decide when. */
    private static String script() throws IOException {
        try (InputStream in = SubjectUsage.class.getResourceAsStream("/redtier/lua/limits.lua")) {
            String source = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(source).contains("call('TIME')", "state, 'PX', ttl)", "call('PEXPIRE', key, ttl)");
            return source.replace("call('TIME')", "{ARGV[3], ARGV[4]}")
                    .replace("write_with_margin(", "call(")
                    .replace("state, 'PX', ttl)", "state)")
                    .replace("call('PEXPIRE', key, ttl)", "");
        }
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
