package io.redtier.benchmarks.limits;

import static io.redtier.benchmarks.limits.Decisions.SUBJECTS;
import static io.redtier.benchmarks.limits.Decisions.allAlgorithms;
import static io.redtier.benchmarks.limits.Decisions.decision;
import static io.redtier.benchmarks.limits.Decisions.getSet;
import static io.redtier.benchmarks.limits.Decisions.must;
import static io.redtier.benchmarks.limits.Decisions.returnOne;
import static io.redtier.benchmarks.limits.Decisions.subject;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.BucketProxy;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.distributed.proxy.optimization.Optimization;
import io.github.bucket4j.distributed.proxy.optimization.Optimizations;
import io.github.bucket4j.redis.jedis.Bucket4jJedis;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Load.Outcome;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.SharedLettuce;
import io.redtier.runtime.Decision;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.RedisClient;

/** Rate limits against the least that a script can do, Bucket4j and Redisson. */
public final class LimitContests {
    private static final long FEW = 20_000;
    private static final String GET_SET_NAME = "GET+SET script";
    private static final String LETTUCE = "GET+SET script through Lettuce";
    private static final String RETURN_ONE = "empty script";
    private static final String NOT_SHARED = "Redtier TokenBucket, not shared";

    private final RedisProcess redis;
    private final Effort effort;
    private final Report report;

    public LimitContests(RedisProcess redis, Effort effort, Report report) {
        this.redis = redis;
        this.effort = effort;
        this.report = report;
    }

    /** Runs those whose name contains {@code part}: all for an empty one. */
    public void run(String part) {
        if ("server-time".contains(part)) {
            serverTime();
        }
        for (int threads : new int[] {1, 16}) {
            if (("algorithms-" + threads).contains(part)) {
                algorithms(threads);
            }
        }
        for (int threads : new int[] {1, 16, 64}) {
            if (("peers-" + threads).contains(part)) {
                manyKeys(threads);
            }
        }
        if ("reservation-hot-key".contains(part)) {
            ReservationContest.run(redis, effort, report);
        }
        for (int threads : new int[] {64, 400}) {
            if (("hot-key-" + threads).contains(part)) {
                hotKey(threads);
                spuriousDecisions(threads);
            }
        }
    }

    private void serverTime() {
        redis.empty();
        try (RedisClient jedis = Peers.jedis(redis, 1);
                Redtier redtier = Policies.redtier(redis, 1, allAlgorithms())) {
            Map<String, Operation> all = new TreeMap<>();
            all.put(RETURN_ONE, returnOne(jedis));
            all.put(GET_SET_NAME, getSet(jedis));
            for (Algorithm algorithm : EnumSet.range(Algorithm.FixedWindow, Algorithm.LeakyBucket)) {
                all.put(algorithm.name(), decision(redtier, algorithm));
            }
            Map<String, Double> micros = new TreeMap<>();
            report.say("%nServer time of one call, in microseconds");
            all.forEach((name, operation) -> {
                Load.run(operation, 1, effort.warmUp());
                redis.evalshaMicros();
                Load.run(operation, 1, effort.slice().multipliedBy(4));
                micros.put(name, redis.evalshaMicros());
                report.say("  %-30s %6.2f", name, micros.get(name));
            });
            for (Algorithm algorithm : EnumSet.range(Algorithm.FixedWindow, Algorithm.LeakyBucket)) {
                double own = micros.get(algorithm.name());
                report.add(
                        "limiter-server-time-" + Decisions.name(algorithm),
                        micros.get(GET_SET_NAME) / own,
                        null,
                        GET_SET_NAME,
                        1,
                        1e6 / own);
            }
        }
    }

    private void algorithms(int threads) {
        redis.empty();
        Map<String, LimitEntry> five = new TreeMap<>();
        for (int i = 0; i < 5; i++) {
            five.put("l" + i, Policies.limit("l" + i, Algorithm.TokenBucket));
        }
        try (RedisClient jedis = Peers.jedis(redis, threads);
                Redtier redtier = Policies.redtier(redis, threads, allAlgorithms());
                Redtier several = Policies.redtier(redis, threads, five)) {
            Contest contest = new Contest("One decision, 10 000 keys", threads)
                    .with(RETURN_ONE, returnOne(jedis))
                    .with(GET_SET_NAME, getSet(jedis));
            for (Algorithm algorithm : EnumSet.range(Algorithm.FixedWindow, Algorithm.LeakyBucket)) {
                contest.with(algorithm.name(), decision(redtier, algorithm));
            }
            contest.with("five limits", fiveLimits(several)).run(effort);
            report.raw(contest);
            for (Algorithm algorithm : EnumSet.range(Algorithm.FixedWindow, Algorithm.LeakyBucket)) {
                Double goal = algorithm == Algorithm.SlidingWindowLog ? null : Double.valueOf(0.85);
                String name = "limiter-" + Decisions.name(algorithm);
                report.add(name, contest, algorithm.name(), GET_SET_NAME, goal);
                report.add(name, contest, algorithm.name(), RETURN_ONE, null);
            }
            report.add("five-limits", contest, "five limits", Algorithm.TokenBucket.name(), 0.70);
        }
    }

    private void manyKeys(int threads) {
        redis.empty();
        RedissonClient redisson = Peers.redisson(redis, threads);
        try (RedisClient jedis = Peers.jedis(redis, threads);
                SharedLettuce lettuce = new SharedLettuce(redis);
                Redtier redtier = Policies.redtier(redis, threads, allAlgorithms());
                Redtier notShared = Policies.redtier(redis, threads, allAlgorithms(), false)) {
            Contest contest = new Contest("Peers, 10 000 keys", threads)
                    .with(RETURN_ONE, returnOne(jedis))
                    .with("Redtier TokenBucket", decision(redtier, Algorithm.TokenBucket))
                    .with(NOT_SHARED, decision(notShared, Algorithm.TokenBucket))
                    .with(LETTUCE, getSet(lettuce.commands()))
                    .with("Redisson RRateLimiter", redisson(redisson))
                    .with("Bucket4j", bucket4j(jedis))
                    .run(effort);
            report.raw(contest);
            String ours = "Redtier TokenBucket";
            report.add("limiter-peers", contest, ours, "Redisson RRateLimiter", threads == 64 ? 4.0 : 1.0);
            report.add("limiter-peers", contest, ours, "Bucket4j", 1.0);
            report.add("limiter-peers", contest, ours, LETTUCE, threads == 64 ? 3.0 : 1.0);
            if (threads == 64) {
                report.add("limiter-pipelined", contest, ours, RETURN_ONE, 2.0);
            }
            report.add("limiter-sharing", contest, ours, NOT_SHARED, threads == 1 ? 0.95 : 1.0);
            for (String peer : List.of("Redisson RRateLimiter", "Bucket4j")) {
                report.addAllocation("limiter-allocation", contest, ours, peer);
            }
        } finally {
            redisson.shutdown();
        }
    }

    /** Creates a Redisson limiter for each subject, and returns their decisions. */
    public static Operation redisson(RedissonClient redisson) {
        RRateLimiter[] limiters = new RRateLimiter[SUBJECTS];
        AtomicLong next = new AtomicLong();
        // In parallel, because each limiter takes a round trip.
        Load.run(
                random -> {
                    int i = (int) next.getAndIncrement();
                    if (i < SUBJECTS) {
                        limiters[i] = redisson.getRateLimiter("redisson:" + i);
                        limiters[i].trySetRate(RateType.OVERALL, Policies.NEVER_REACHED, Duration.ofMinutes(1));
                    }
                },
                64,
                () -> next.get() >= SUBJECTS);
        return i -> must(limiters[i].tryAcquire(1));
    }

    /** Returns the decisions of Bucket4j, with a bucket for each subject. */
    public static Operation bucket4j(RedisClient jedis) {
        BucketProxy[] buckets = IntStream.range(0, SUBJECTS)
                .mapToObj(i -> bucket(jedis, "bucket4j:" + i, null))
                .toArray(BucketProxy[]::new);
        return i -> must(buckets[i].tryConsume(1));
    }

    private void hotKey(int threads) {
        redis.empty();
        int connections = 64;
        try (RedisClient jedis = Peers.jedis(redis, connections);
                Redtier redtier = Policies.redtier(redis, connections, allAlgorithms())) {
            BucketProxy plain = bucket(jedis, "bucket4j:hot", null);
            BucketProxy batching = bucket(jedis, "bucket4j:hot-batching", Optimizations.batching());
            Operation one = decision(redtier, Algorithm.TokenBucket);
            Contest contest = new Contest("One hot key, 64 connections", threads)
                    .with(RETURN_ONE, returnOne(jedis))
                    .with("Redtier TokenBucket", i -> one.run(0))
                    .with("Bucket4j", i -> plain.tryConsume(1))
                    .with("Bucket4j batching", i -> batching.tryConsume(1))
                    .run(effort);
            report.raw(contest);
            report.add("hot-key", contest, "Redtier TokenBucket", RETURN_ONE, null);
            report.add("hot-key", contest, "Redtier TokenBucket", "Bucket4j", 1.0);
            report.add("hot-key", contest, "Redtier TokenBucket", "Bucket4j batching", 1.3);
            report.add(
                    "hot-key-p99",
                    contest.ratio("Bucket4j batching", "Redtier TokenBucket", Outcome::p99Micros),
                    1.0,
                    "Bucket4j batching",
                    contest,
                    "Redtier TokenBucket");
        }
    }

    /** All ask for one key until the limit has been asked for twice: exactly so many as it says must be allowed. */
    private void spuriousDecisions(int threads) {
        redis.empty();
        LimitEntry limit = Policies.limit("few", Algorithm.FixedWindow, FEW, Duration.ofHours(1));
        AtomicLong asked = new AtomicLong();
        AtomicLong allowed = new AtomicLong();
        AtomicLong degraded = new AtomicLong();
        long start = System.nanoTime();
        try (Redtier redtier = Policies.redtier(redis, 64, Map.of("few", limit))) {
            Load.run(
                    i -> {
                        Decision decision = redtier.limiter().check("few", "hot", 1);
                        asked.incrementAndGet();
                        if (decision.degraded()) {
                            degraded.incrementAndGet();
                        } else if (decision.allowed()) {
                            allowed.incrementAndGet();
                        }
                    },
                    threads,
                    () -> asked.get() >= 2 * FEW);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        long spurious = Math.abs(allowed.get() - FEW) + degraded.get();
        report.say(
                "%n%d decisions of a limit of %d: %d allowed, %d without Redis",
                asked.get(), FEW, allowed.get(), degraded.get());
        report.add(
                "hot-key-exact",
                (double) FEW / (FEW + spurious),
                1.0,
                "no spurious decision",
                threads,
                asked.get() / seconds);
    }

    private static Operation fiveLimits(Redtier redtier) {
        return i -> must(redtier.limiter()
                .check(RequestAttributes.builder()
                        .method("GET")
                        .path("/")
                        .header("x-user-id", subject(i))
                        .build()));
    }

    private static BucketProxy bucket(RedisClient jedis, String key, Optimization optimization) {
        ProxyManager<byte[]> manager = Bucket4jJedis.casBasedBuilder(jedis)
                .expirationAfterWrite(
                        ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofMinutes(1)))
                .build();
        BucketConfiguration configuration = BucketConfiguration.builder()
                .addLimit(limit -> limit.capacity(Policies.NEVER_REACHED)
                        .refillGreedy(Policies.NEVER_REACHED, Duration.ofMinutes(1)))
                .build();
        var builder = manager.builder();
        return (optimization == null ? builder : builder.withOptimization(optimization))
                .build(key.getBytes(StandardCharsets.UTF_8), () -> configuration);
    }
}
