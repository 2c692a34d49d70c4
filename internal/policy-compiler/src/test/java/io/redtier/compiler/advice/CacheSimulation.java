package io.redtier.compiler.advice;

import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.SimulatedInstance;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A stand-in for a warm cache in Redis, which two recording instances read 200 times a second. */
final class CacheSimulation {
    static final Duration DURATION = Duration.ofMinutes(10);

    private static final int KEYS = 20_000;
    private static final long SECOND = 1_000_000;
    private static final long STEP = SECOND / 200;

    enum Workload {
        ZIPF,
        UNIFORM,
        SCAN,
        /** Each key is used for about 20 s, and never again. */
        SESSIONS
    }

    /** What happens to the cache when a value changes in the origin. */
    enum Change {
        INVALIDATED,
        INVALIDATED_BY_TAG,
        FORGOTTEN
    }

    private final long[] expiresAt = new long[KEYS];
    private final int[] content = new int[KEYS];
    private final int[] version = new int[KEYS];
    private final List<SimulatedInstance> instances;
    private long now;
    private long reads;
    private long hits;
    private long loads;
    private double bytes;

    /** Every twentieth key has no value, which is not cached. */
    CacheSimulation(CacheEntry cache, Workload workload, Change change, long seed) {
        instances = Stream.generate(() -> new SimulatedInstance(
                        cache.ttl(), new Rate(1, DURATION, null), 15_000, seed, () -> Math.max(0, now)))
                .limit(2)
                .toList();
        SplittableRandom random = new SplittableRandom(seed);
        long end = DURATION.toSeconds() * SECOND;
        // After a cold start, the keys of a scan would expire in waves, and the result would depend on their phase.
        Arrays.setAll(expiresAt, key -> random.nextLong(cache.ttl().toMillis() * 1_000) - end);
        for (now = -end; now <= end; now += STEP) {
            int key = key(workload, random, (now + end) / STEP);
            SimulatedInstance instance = instances.get(random.nextInt(2));
            if (random.nextInt(100) == 0) {
                change(key, change, instance);
            } else {
                read(key, cache, instance, random);
            }
            if (now > 0 && now % (10 * SECOND) == 0) {
                instances.forEach(SimulatedInstance::countTotals);
                for (int other = 0; other < KEYS; other++) {
                    bytes += expiresAt[other] > now ? size(other) / (DURATION.toSeconds() / 10.0) : 0;
                }
            }
        }
    }

    private static int key(Workload workload, SplittableRandom random, long step) {
        return switch (workload) {
            case ZIPF -> (int) Math.pow(KEYS, random.nextDouble()) - 1;
            case UNIFORM -> random.nextInt(5_000);
            case SCAN -> (int) (step % 9_000);
            case SESSIONS -> (int) (step / 20) + random.nextInt(200);
        };
    }

    private static int size(int key) {
        return 200 + key * 37 % 800;
    }

    private void change(int key, Change change, SimulatedInstance instance) {
        content[key]++;
        if (change != Change.FORGOTTEN) {
            expiresAt[key] = Long.MIN_VALUE;
        }
        if (change == Change.INVALIDATED_BY_TAG) {
            version[key]++;
        } else if (change == Change.INVALIDATED && now >= 0) {
            instance.note("k" + key, Kind.INVALIDATION);
        }
    }

    private void read(int key, CacheEntry cache, SimulatedInstance instance, SplittableRandom random) {
        boolean absent = key % 20 == 15;
        long threshold = cache.refreshAhead() == null
                ? 0
                : cache.refreshAhead().threshold().toMillis() * 1_000;
        boolean hit = expiresAt[key] > now;
        boolean loading = expiresAt[key] <= now + threshold;
        if (loading && !absent) {
            expiresAt[key] = now
                    + (long) (cache.ttl().toMillis() * (1_000 - 10.0 * cache.ttlJitterPercent() * random.nextDouble()));
        }
        if (now < 0) {
            return;
        }
        reads++;
        hits += hit ? 1 : 0;
        loads += loading ? 1 : 0;
        instance.read("k" + key, hit);
        if (absent) {
            instance.note("k" + key, Kind.UNCACHED);
        } else if (loading) {
            instance.loaded(
                    "k" + key,
                    new CacheEvent.Value(size(key), content[key], version[key], CacheEvent.Value.NO_MAX_TTL, 0));
        }
    }

    Traffic traffic() {
        return new Traffic(
                Instant.EPOCH,
                DURATION,
                instances.stream().map(SimulatedInstance::upload).toList(),
                new TreeSet<>(),
                Traffic.Evictions.NONE);
    }

    double hitRatePercent() {
        return 100.0 * (double) hits / (double) reads;
    }

    long loadsPerMinute() {
        return loads / DURATION.toMinutes();
    }

    long bytes() {
        return Math.round(bytes);
    }
}
