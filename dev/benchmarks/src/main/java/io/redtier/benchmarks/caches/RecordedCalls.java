package io.redtier.benchmarks.caches;

import com.sun.management.OperatingSystemMXBean;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.Load.Outcome;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;

/**
 * Compares an instance that records for {@code kubectl redtier advise} with an instance that does not. The CPU time is that of the
 * whole process, so it includes the thread of the recording.
 */
record RecordedCalls(RedisProcess redis, Effort effort, Report report) {
    private static final String PLAIN = "Redtier without a recording";
    private static final String RECORDING = "during a recording";
    private static final int NEAR_HITS = 100;
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    void run(int threads) throws IOException {
        redis.empty();
        Workload recorded = new Workload("bench", "Deployment", "recorded");
        try (RedisClient jedis = Peers.jedis(redis, 1);
                Redtier plain = redtier(new Workload("bench", "Deployment", "plain"), threads);
                Redtier recording = redtier(recorded, threads)) {
            CacheHits hits = new CacheHits(jedis, plain);
            startRecordings(recorded);
            compare("recording-hit", threads, hits.hit(plain), hits.hit(recording), 0.9);
            String[] keys =
                    IntStream.range(0, CacheHits.ENTRIES).mapToObj(i -> "p" + i).toArray(String[]::new);
            compare("recording-decision", threads, decision(plain, keys), decision(recording, keys), 0.9);
            compare("recording-near-hit", threads, nearHits(plain, keys), nearHits(recording, keys), 0.9);
        }
    }

    private Redtier redtier(Workload workload, int threads) {
        PolicyDocument usual = Policies.document(
                redis.address(), Map.of("api", Policies.limit("api", LimitEntry.Algorithm.TokenBucket)), false);
        return Policies.connected(Redtier.builder()
                .document(PolicyDocument.of(workload, usual.clusters(), usual.caches(), Map.of(), usual.limits()))
                .maxConnections(threads + 2)
                .commandTimeout(Duration.ofSeconds(5)));
    }

    /** Does what the operator does, and waits until the instance has announced both recordings. */
    private void startRecordings(Workload workload) {
        long start = System.currentTimeMillis();
        long end = start + Duration.ofHours(1).toMillis();
        String salt = "0123456789abcdef".repeat(2);
        String requests = new RecordingRequest(false, "bench/app", start, end, 100_000, salt).write() + "\n"
                + new RecordingRequest(true, "bench/limits", start, end, 100_000, salt).write();
        try (Jedis jedis = redis.connect()) {
            while (jedis.exists(RecordingRequest.keyOfCaches("bench:"), RecordingRequest.keyOfLimits("bench/limits"))
                    < 2) {
                jedis.hset(KeySchema.reportsKey(workload), RecordingRequest.FIELD, requests);
                jedis.publish(KeySchema.policyChannel(workload), "0");
                Pause.millis(100);
            }
        }
    }

    private static Operation decision(Redtier redtier, String[] subjects) {
        return i -> redtier.limiter().check("api", subjects[i], 1);
    }

    private static Operation nearHits(Redtier redtier, String[] keys) {
        Cache<String> cache = redtier.cache("near", String.class);
        return start -> {
            for (int i = 0; i < NEAR_HITS; i++) {
                cache.get(keys[(start + i) % keys.length], key -> key);
            }
        };
    }

    /** Takes five times the usual number of turns, each half as long, because the difference is small. */
    private void compare(String name, int threads, Operation plain, Operation recording, double goal) {
        Contest contest = new Contest(name + ", 10 000 keys", threads)
                .with(PLAIN, plain, slice -> turn(plain, threads, slice))
                .with(RECORDING, recording, slice -> turn(recording, threads, slice))
                .run(new Effort(
                        effort.warmUp().multipliedBy(3),
                        5 * effort.rounds(),
                        effort.slice().dividedBy(2)));
        report.raw(contest);
        sayQuartiles("throughput", contest, Outcome::opsPerSecond);
        sayQuartiles("calls per CPU time", contest, outcome -> 1 / outcome.cpuMicros());
        report.add(name, contest, RECORDING, PLAIN, goal);
        report.add(name + "-cpu", contest.ratio(PLAIN, RECORDING, Outcome::cpuMicros), null, PLAIN, contest, RECORDING);
    }

    private void sayQuartiles(String what, Contest contest, ToDoubleFunction<Outcome> figure) {
        double[] ratios = contest.ratios(RECORDING, PLAIN, figure);
        report.say(
                "  %s, quartiles of %d rounds: %.2f, %.2f, %.2f",
                what,
                ratios.length,
                ratios[ratios.length / 4],
                Contest.medianOf(ratios),
                ratios[ratios.length * 3 / 4]);
    }

    private static Outcome turn(Operation operation, int threads, Duration slice) {
        LongAdder calls = new LongAdder();
        long before = SYSTEM.getProcessCpuTime();
        Outcome outcome = Load.run(
                random -> {
                    operation.run(random);
                    calls.increment();
                },
                threads,
                slice);
        // Lets the recording finish the work of this turn.
        Pause.millis(30);
        double cpuMicros = (double) Math.max(1, SYSTEM.getProcessCpuTime() - before) / 1e3 / (double) calls.sum();
        return new Outcome(outcome.opsPerSecond(), outcome.p99Micros(), cpuMicros, outcome.bytesPerOperation());
    }
}
