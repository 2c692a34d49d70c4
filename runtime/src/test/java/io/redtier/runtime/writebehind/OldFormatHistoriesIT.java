package io.redtier.runtime.writebehind;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.FirstFormatPartition;
import io.redtier.runtime.testing.OneRedis;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

/** Random histories of a partition that version 0.1.0 has begun. */
@Timeout(120)
class OldFormatHistoriesIT {
    private static final String BASE = "catalog:behind:{products/0}";
    private static final Duration LEASE = Duration.ofMinutes(1);
    private static final int MOST_FAILURES = 2;

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private RedisConnection connection;
    private Partition partition;
    private Jedis redis;
    private FirstFormatPartition old;

    @BeforeEach
    void connect() {
        connection = new RedisConnection(
                CLUSTER,
                standalone(REDIS.server().address()),
                new ConnectionSettings(Path.of("none"), Duration.ofSeconds(10), 2, true),
                new SimpleMeterRegistry());
        partition = Partition.of(connection, "catalog:", "products", 0);
        redis = REDIS.server().connect();
        old = new FirstFormatPartition(redis, BASE);
    }

    @AfterEach
    void disconnect() {
        redis.close();
        connection.close();
    }

    private static byte[] bytes(int value) {
        return Integer.toString(value).getBytes(StandardCharsets.UTF_8);
    }

    private static int number(byte[] value) {
        return Integer.parseInt(new String(value, StandardCharsets.UTF_8));
    }

    /** No value of a key is written after a newer one, and the last one is written or a dead letter. */
    @Test
    void noOlderValueIsWrittenOverANewerOneAndTheLastIsNotLost() {
        for (int seed = 0; seed < 60; seed++) {
            redis.flushAll();
            Random random = new Random(seed);
            Map<String, Integer> written = new HashMap<>();
            Map<String, Integer> appended = new HashMap<>();
            SkippedChanges passed = new SkippedChanges();
            Set<String> rejected = new HashSet<>();
            for (int act = 0; act < 20; act++) {
                String key = "k" + random.nextInt(3);
                if (random.nextBoolean()) {
                    appended.put(key, act);
                    old.append(key, act);
                } else {
                    flushOld(random, written, rejected, seed);
                }
            }
            old.stop();
            for (int act = 20; act < 40; act++) {
                String key = "k" + random.nextInt(3);
                switch (random.nextInt(4)) {
                    case 0 -> {
                        appended.put(key, act);
                        SingleChanges.append(partition, key, bytes(act));
                    }
                    case 1, 2 -> flush(random, passed, written, seed);
                    default -> {
                        List<Partition.Dead> dead = partition.letters(100);
                        if (!dead.isEmpty()) {
                            partition.adoptDead();
                            partition.takeDead(
                                    dead.get(random.nextInt(dead.size())).id(), true);
                        }
                    }
                }
            }
            for (int i = 0; i < 20; i++) {
                flush(
                        new Random(0) {
                            @Override
                            public boolean nextBoolean() {
                                return true;
                            }
                        },
                        passed,
                        written,
                        seed);
            }
            assertThat(partition.content().pending()).as("seed %d", seed).isZero();
            Map<String, Integer> newest = new HashMap<>(written);
            partition.letters(100).forEach(dead -> newest.merge(dead.key(), number(dead.value()), Math::max));
            assertThat(newest).as("seed %d", seed).isEqualTo(appended);
            assertThat(redis.keys("*:pending")).as("seed %d", seed).isEmpty();
        }
    }

    /**
     * Writes the newest value of each key of a batch, as version 0.1.0 did. A key with a dead letter stays rejected,
     * because format 1 does not record that a later change was written.
     */
    private void flushOld(Random random, Map<String, Integer> written, Set<String> rejected, int seed) {
        Map<String, List<String>> ids = new HashMap<>();
        Map<String, Integer> newest = new HashMap<>();
        for (FirstFormatPartition.Change change : old.take(1 + random.nextInt(4))) {
            ids.computeIfAbsent(change.key(), name -> new ArrayList<>()).add(change.id());
            newest.put(change.key(), Integer.parseInt(change.value()));
        }
        newest.forEach((key, value) -> {
            if (!rejected.contains(key) && random.nextBoolean()) {
                write(key, value, written, seed);
                old.done(key, ids.get(key));
            } else if (old.fail(key, ids.get(key), MOST_FAILURES)) {
                rejected.add(key);
            }
        });
    }

    private void flush(Random random, SkippedChanges passed, Map<String, Integer> written, int seed) {
        Partition.Taken taken = partition.take(
                "me",
                LEASE,
                1 + random.nextInt(4),
                Duration.ZERO,
                passed.position(System.nanoTime()),
                passed.size(),
                passed.token());
        if (passed.took(taken)) {
            partition.adoptDead();
        }
        boolean allWritten = true;
        for (Partition.Entry entry : taken.entries()) {
            Partition.Ended ended = passed.ended(entry.key(), List.of(entry.id()));
            if (random.nextBoolean()) {
                write(entry.key(), number(entry.value()), written, seed);
                partition.done("me", List.of(ended));
                passed.remove(entry.key());
            } else if (partition.fail("me", ended, "no", MOST_FAILURES)) {
                passed.remove(entry.key());
            } else {
                passed.failed(ended, 0);
                allWritten = false;
            }
        }
        if (!allWritten) {
            passed.goOn(taken.last(), Duration.ZERO);
        }
        if (random.nextInt(3) == 0) {
            partition.release("me");
        }
    }

    private static void write(String key, int value, Map<String, Integer> written, int seed) {
        assertThat(value).as("seed %d, %s", seed, key).isGreaterThanOrEqualTo(written.getOrDefault(key, -1));
        written.put(key, value);
    }
}
