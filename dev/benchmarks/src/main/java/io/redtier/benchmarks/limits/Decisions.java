package io.redtier.benchmarks.limits;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.sync.RedisCommands;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Policies;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import redis.clients.jedis.RedisClient;

/** Decisions of the library for 10 000 subjects, and the scripts that they are compared with. */
public final class Decisions {
    static final int SUBJECTS = 10_000;
    /** The smallest honest script: a decision must read and write, and the key must not stay for ever. */
    private static final String GET_SET =
            "local value = redis.call('GET', KEYS[1]) redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2]) return value";

    private static final String[] NAMES =
            IntStream.range(0, SUBJECTS).mapToObj(i -> "user-" + i).toArray(String[]::new);

    private Decisions() {}

    /** A limit of each algorithm, which has its name. */
    public static Map<String, LimitEntry> allAlgorithms() {
        Map<String, LimitEntry> limits = new TreeMap<>();
        for (Algorithm algorithm : EnumSet.range(Algorithm.FixedWindow, Algorithm.LeakyBucket)) {
            String name = name(algorithm);
            limits.put(name, Policies.limit(name, algorithm));
        }
        return limits;
    }

    static String name(Algorithm algorithm) {
        return algorithm.name().toLowerCase(Locale.ROOT);
    }

    static String subject(int i) {
        return NAMES[i];
    }

    /** Fails where a decision was made without Redis: that would be fast, and worth nothing. */
    public static Operation decision(Redtier redtier, Algorithm algorithm) {
        String name = name(algorithm);
        return i -> must(redtier.limiter().check(name, NAMES[i], 1));
    }

    static void must(Decision decision) {
        must(decision.allowed() && !decision.degraded());
    }

    static void must(boolean allowed) {
        if (!allowed) {
            throw new IllegalStateException("a decision was spurious: the limit is far away");
        }
    }

    static Operation returnOne(RedisClient jedis) {
        String sha = jedis.scriptLoad("return 1", "x");
        return i -> jedis.evalsha(sha, List.of("key-" + i), List.of());
    }

    /** The least that counting takes. */
    public static Operation getSet(RedisClient jedis) {
        String sha = jedis.scriptLoad(GET_SET, "x");
        return i -> jedis.evalsha(sha, List.of("get-set-" + i), List.of("12345:1732480000123", "60000"));
    }

    /** The same through Lettuce. */
    public static Operation getSet(RedisCommands<byte[], byte[]> lettuce) {
        String sha = lettuce.scriptLoad(GET_SET.getBytes(StandardCharsets.UTF_8));
        return i -> lettuce.evalsha(
                sha,
                ScriptOutputType.VALUE,
                new byte[][] {bytes("lettuce-" + i)},
                bytes("12345:1732480000123"),
                bytes("60000"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
