package io.redtier.benchmarks.usage;

import io.redtier.benchmarks.Pace;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;

/** {@code ./redtier bench eviction}: the same reads with {@code allkeys-lru}, and with the operator's evictor. */
@Command(
        name = "bench eviction",
        mixinStandardHelpOptions = true,
        description = "Compares the operator's eviction of cached values with allkeys-lru.")
public final class EvictionBenchmark implements Callable<Integer> {

    private static final int MAX_MEMORY = 32 << 20;
    private static final String VALUE = "x".repeat(2000);
    private static final int KEYS = 5 * MAX_MEMORY / VALUE.length();
    private static final double ZIPF_EXPONENT = 0.9;
    private static final int THREADS = 4;
    private static final int READS_PER_SECOND = 4000;
    private static final Duration WARM_UP = Duration.ofSeconds(12);
    private static final Duration HALF = Duration.ofSeconds(12);

    @Option(names = "--quick", description = "One run instead of three: about 75 s.")
    private boolean quick;

    @Mixin
    private Figures figures;

    private final double[] cumulativeWeights = cumulativeWeights();

    private record Outcome(double hitPercent, double cpuPercent, double evictedPerSecond, double readsPerSecond) {}

    private record Pair(Outcome lru, Outcome operator) {}

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Figures.main(new EvictionBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        List<Pair> runs = new ArrayList<>();
        for (int seed = 0; seed < (quick ? 1 : 3); seed++) {
            runs.add(new Pair(measure("allkeys-lru", seed), measure("noeviction", seed)));
        }
        figures.add(Figure.reported("hit rate with allkeys-lru", median(runs, run -> run.lru.hitPercent), "%"));
        figures.add(
                Figure.reported("hit rate with evictCachedValues", median(runs, run -> run.operator.hitPercent), "%"));
        figures.add(new Figure(
                "loss of hit rate", median(runs, run -> run.lru.hitPercent - run.operator.hitPercent), "points", 5));
        figures.add(Figure.reported("CPU of Redis with allkeys-lru", median(runs, run -> run.lru.cpuPercent), "%"));
        figures.add(new Figure(
                "additional CPU of Redis with evictCachedValues",
                median(runs, run -> run.operator.cpuPercent - run.lru.cpuPercent),
                "%",
                10));
        figures.add(
                Figure.reported("reads per second", Math.rint(median(runs, run -> run.operator.readsPerSecond)), ""));
        figures.add(Figure.reported(
                "values evicted per second", Math.rint(median(runs, run -> run.operator.evictedPerSecond)), ""));
        figures.write();
        return 0;
    }

    /** The evictor deletes nothing on a Redis that evicts keys itself. */
    private Outcome measure(String policy, int seed) throws Exception {
        try (RedisProcess server = new RedisProcess(
                        List.of("--maxmemory", Integer.toString(MAX_MEMORY), "--maxmemory-policy", policy));
                Jedis admin = server.connect();
                Redtier redtier = library(server);
                RunningEvictor evictor = new RunningEvictor(server)) {
            Cache<String> cache = redtier.cache(RunningEvictor.CACHE.owner().name(), String.class);
            Random random = new Random(seed);
            read(cache, random, 0, WARM_UP);
            double cpu = SamplingBenchmark.cpuSeconds(admin);
            long evicted = evictor.evictedValues();
            long start = System.nanoTime();
            long misses = read(cache, random, 0, HALF) + read(cache, random, KEYS / 2, HALF);
            double seconds = (System.nanoTime() - start) / 1e9;
            double reads = 2.0 * READS_PER_SECOND * HALF.toSeconds();
            return new Outcome(
                    100 * (1 - misses / reads),
                    100 * (SamplingBenchmark.cpuSeconds(admin) - cpu) / seconds,
                    (evictor.evictedValues() - evicted) / seconds,
                    reads / seconds);
        }
    }

    /** Returns the number of loads. */
    private long read(Cache<String> cache, Random random, int mostPopular, Duration time) throws Exception {
        AtomicLong loads = new AtomicLong();
        Pace.run(
                any -> cache.get(Integer.toString((mostPopular + rank(random)) % KEYS), key -> {
                    loads.incrementAndGet();
                    return VALUE;
                }),
                THREADS,
                READS_PER_SECOND,
                time);
        return loads.get();
    }

    private int rank(Random random) {
        int found = Arrays.binarySearch(cumulativeWeights, random.nextFloat() * cumulativeWeights[KEYS - 1]);
        return found < 0 ? -found - 1 : found;
    }

    private static double[] cumulativeWeights() {
        double[] weights = IntStream.rangeClosed(1, KEYS)
                .mapToDouble(rank -> Math.pow(rank, -ZIPF_EXPONENT))
                .toArray();
        Arrays.parallelPrefix(weights, Double::sum);
        return weights;
    }

    private static Redtier library(RedisProcess server) {
        PolicyDocument usual = Policies.document(server.address(), Map.of(), false);
        CacheEntry cache = CacheEntry.builder(Policies.CLUSTER, RunningEvictor.CACHE.keyPrefix(), Duration.ofHours(1))
                .policy(RunningEvictor.CACHE.owner().policy().source())
                .build();
        return Policies.connected(Redtier.builder()
                .document(PolicyDocument.of(
                        usual.workload(),
                        usual.clusters(),
                        Map.of(RunningEvictor.CACHE.owner().name(), cache),
                        Map.of(),
                        Map.of()))
                .commandTimeout(Duration.ofSeconds(5)));
    }

    private static double median(List<Pair> runs, ToDoubleFunction<Pair> figure) {
        return runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2];
    }
}
