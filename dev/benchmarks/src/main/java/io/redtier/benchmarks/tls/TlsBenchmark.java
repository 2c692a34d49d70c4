package io.redtier.benchmarks.tls;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.caches.CacheHits;
import io.redtier.benchmarks.figures.Figures;
import io.redtier.benchmarks.limits.Decisions;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import redis.clients.jedis.RedisClient;

/** {@code ./redtier bench tls}: calls over TLS against the same without, by the library and bare. */
@Command(
        name = TlsBenchmark.COMMAND,
        mixinStandardHelpOptions = true,
        description = "Compares calls over TLS with the same without, by the runtime library and by Jedis.")
public final class TlsBenchmark implements Callable<Integer> {
    static final String COMMAND = "bench tls";
    private static final String OVER_TLS = " over TLS";

    @Option(names = "--quick", description = "Short rounds: less than three minutes in all.")
    private boolean quick;

    @Option(names = "--json", paramLabel = "FILE", description = "Also write the results as JSON.")
    private Path json;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Figures.main(new TlsBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        Effort effort = quick ? Effort.QUICK : Effort.FULL;
        Report report = new Report(System.out);
        try (TlsRedis redis = new TlsRedis()) {
            report.sayMachine(redis.plain());
            for (int threads : new int[] {1, 16, 64}) {
                hits(redis, threads, effort, report);
            }
            for (int threads : new int[] {1, 16, 64}) {
                decisions(redis, threads, effort, report);
            }
        }
        if (json != null) {
            report.write(json);
        }
        return 0;
    }

    private static void hits(TlsRedis redis, int threads, Effort effort, Report report) throws IOException {
        redis.plain().empty();
        try (RedisClient jedis = Peers.jedis(redis.plain(), threads);
                RedisClient jedisOverTls = redis.jedis(threads);
                Redtier redtier = Policies.redtier(redis.plain(), threads, Map.of());
                Redtier redtierOverTls = redis.redtier(threads, Map.of())) {
            CacheHits hits = new CacheHits(jedis, redtier);
            Contest contest = new Contest("Cache hit, 10 000 keys", threads)
                    .with("GET", hits.get(jedis))
                    .with("GET" + OVER_TLS, hits.get(jedisOverTls))
                    .with("cache hit", hits.hit(redtier))
                    .with("cache hit" + OVER_TLS, hits.hit(redtierOverTls))
                    .run(effort);
            add(report, contest, "cache hit", "GET");
        }
    }

    private static void decisions(TlsRedis redis, int threads, Effort effort, Report report) {
        redis.plain().empty();
        try (RedisClient jedis = Peers.jedis(redis.plain(), threads);
                RedisClient jedisOverTls = redis.jedis(threads);
                Redtier redtier = Policies.redtier(redis.plain(), threads, Decisions.allAlgorithms());
                Redtier redtierOverTls = redis.redtier(threads, Decisions.allAlgorithms())) {
            Contest contest = new Contest("One decision, 10 000 keys", threads)
                    .with("GET+SET script", Decisions.getSet(jedis))
                    .with("GET+SET script" + OVER_TLS, Decisions.getSet(jedisOverTls))
                    .with("TokenBucket", Decisions.decision(redtier, Algorithm.TokenBucket))
                    .with("TokenBucket" + OVER_TLS, Decisions.decision(redtierOverTls, Algorithm.TokenBucket))
                    .run(effort);
            add(report, contest, "TokenBucket", "GET+SET script");
        }
    }

    /** Notes what TLS costs each, and how they compare with it. */
    private static void add(Report report, Contest contest, String ours, String bare) {
        report.raw(contest);
        report.add(bare + OVER_TLS, contest, bare + OVER_TLS, bare, null);
        report.add(ours + OVER_TLS, contest, ours + OVER_TLS, ours, null);
        report.add(ours + OVER_TLS, contest, ours + OVER_TLS, bare + OVER_TLS, null);
    }
}
